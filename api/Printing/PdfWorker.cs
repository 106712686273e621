using System.Buffers.Binary;
using System.IO.Compression;
using System.Text.RegularExpressions;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace Actors.Api.Printing;

/// <summary>
/// The other end of <see cref="PdfChecker"/>: a process that opens files which somebody sent, so that what they do to it
/// is done to it alone. Its input is a path a line; its output a line for each, the number of its pages, "truncated" or "refused".
/// </summary>
internal static partial class PdfWorker
{
    /// <summary>The command line by which the program is this and nothing else.</summary>
    public const string Command = "check-pdf";

    public const string Truncated = "truncated";
    private const string Refused = "refused";

    public static int Run()
    {
        while (Console.In.ReadLine() is { } path)
        {
            Console.Out.WriteLine(Check(path));
            Console.Out.Flush();
        }

        return 0;
    }

    private static string Check(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            if (IsTruncated(file))
            {
                return Truncated;
            }

            using var document = Open(file);
            var pages = new PdfPages(document.Structure);
            return pages.Count() is > 0 and var count && pages.AreReadable()
                ? count.ToString(CultureInfo.InvariantCulture)
                : Refused;
        }
#pragma warning disable CA1031 // whatever a reader of PDF throws, it could not read this one
        catch (Exception)
#pragma warning restore CA1031
        {
            return Refused;
        }
    }

    /// <summary>
    /// Whether no trailer follows the last object. Linearized and updated files have an earlier trailer, by which they open even
    /// when their end is missing. Whole files may end in any amount of padding.
    /// </summary>
    private static bool IsTruncated(FileStream file)
    {
        for (var length = 1024L; ; length *= 4)
        {
            var last = LastObjectOrTrailer().Match(ReadTail(file, length));
            if (last.Success || length >= file.Length)
            {
                return last.Groups["object"].Success;
            }
        }
    }

    private static PdfDocument Open(FileStream file)
    {
        var options = new ParsingOptions { SkipMissingFonts = true };
        try
        {
            file.Position = 0;
            return PdfDocument.Open(file, options);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // PdfPig fails on damaged metadata and link targets, which are not printed; names of the same length keep all offsets
            var text = ReadTail(file, file.Length)
                .Replace("/Info", "/Xnfo", StringComparison.Ordinal)
                .Replace("/Dests", "/Xests", StringComparison.Ordinal);
            return PdfDocument.Open(Encoding.Latin1.GetBytes(text), options);
        }
    }

    private static string ReadTail(FileStream file, long length)
    {
        var tail = new byte[Math.Min(length, file.Length)];
        file.Seek(-tail.Length, SeekOrigin.End);
        file.ReadExactly(tail);
        return Encoding.Latin1.GetString(tail);
    }

    [GeneratedRegex(
        @"(?<object>\d\s+\d+\s+obj\b)|trailer\s*<<|startxref",
        RegexOptions.RightToLeft,
        matchTimeoutMilliseconds: 30_000
    )]
    private static partial Regex LastObjectOrTrailer();
}

/// <summary>
/// A document's pages as they are printed: one that the tree names several times is printed as often. Each object is read
/// once, however many ways lead to it.
/// </summary>
internal sealed class PdfPages(Structure document)
{
    /// <summary>Pages that are counted; no print has so many.</summary>
    private const int MaxPages = 1_000_000;

    /// <summary>Branches below each other; more would overflow the stack, and a tree that leads back to itself has no end.</summary>
    private const int MaxDepth = 1_000;

    /// <summary>Streams of one page's content that are looked at.</summary>
    private const int MaxStreams = 1_000;

    private const int ZLibHeaderLength = 2;

    /// <summary>For the beginning of a content, which is unpacked to see whether it can be.</summary>
    private static readonly byte[] s_unpacked = new byte[8 << 20];

    private readonly Dictionary<IndirectReference, int> _counted = [];
    private readonly List<IToken> _contents = [];

    /// <exception cref="InvalidDataException">The tree is too deep, or has too many pages.</exception>
    public int Count() =>
        document.Catalog.CatalogDictionary.TryGet(NameToken.Pages, out var root)
        && Count(root, 0) is var pages
        && HasValidCount(Read(root))
            ? pages
            : 0;

    /// <summary>
    /// Whether one of the counted pages that have content can be read. Readers of PDF mend much: a file whose bytes went through
    /// a conversion of texts still has all its objects, but not what stands on its pages.
    /// </summary>
    public bool AreReadable() =>
        _contents.Exists(page => !IsBlank(page) && IsReadable(page)) || _contents.TrueForAll(IsReadable);

    private static bool CanBeUnpacked(StreamToken stream)
    {
        if (
            !stream.StreamDictionary.TryGet(NameToken.Filter, out var filter)
            || (filter is ArrayToken { Data: [var first, ..] } ? first : filter)
                is not NameToken { Data: "FlateDecode" or "Fl" }
            || stream.Data.Length <= ZLibHeaderLength
        )
        {
            return true;
        }

        try
        {
            // viewers check the header (RFC 1950) but not the checksum at the end, which some programs get wrong
            using var compressed = new MemoryStream(stream.Data[ZLibHeaderLength..].ToArray(), writable: false);
            using var plain = new DeflateStream(compressed, CompressionMode.Decompress);
            _ = plain.ReadAtLeast(s_unpacked, s_unpacked.Length, throwOnEndOfStream: false);
            return BinaryPrimitives.ReadUInt16BigEndian(stream.Data.Span) % 31 == 0;
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    /// <summary>Poppler opens no file that declares no pages, or more pages than it has objects.</summary>
    private bool HasValidCount(IToken root) =>
        root is not DictionaryToken tree
        || !tree.TryGet(NameToken.Count, out var count)
        || TryRead(count) is not NumericToken declared
        || (declared.Data > 0 && declared.Data <= Math.Max(document.Trailer.Size, _counted.Count));

    /// <summary>Nothing, compressed, has eight bytes.</summary>
    private bool IsBlank(IToken contents) =>
        TryRead(contents) is ArrayToken { Length: 0 } or StreamToken { Data.Length: <= 8 };

    private bool IsReadable(IToken contents)
    {
        // a stream, or an array of streams (ISO 32000-1, 7.7.3.3); an array in an array is none, whatever it holds
        var whole = TryRead(contents);
        var parts = whole is ArrayToken array ? array.Data.Take(MaxStreams).Select(TryRead) : [whole];
        return parts.All(part => part is StreamToken stream ? CanBeUnpacked(stream) : part is not null);
    }

    private IToken? TryRead(IToken token) =>
        token is IndirectReferenceToken { Data: var reference } ? document.TokenScanner.Get(reference)?.Data : token;

    private IToken Read(IToken token) =>
        token is IndirectReferenceToken reference ? document.GetObject(reference.Data).Data : token;

    private int Count(IToken token, int depth)
    {
        if (depth == MaxDepth)
        {
            throw new InvalidDataException("The tree of pages is too deep.");
        }

        if (token is IndirectReferenceToken { Data: var reference })
        {
            return _counted.TryGetValue(reference, out var pages)
                ? pages
                : _counted[reference] = CountNode(Read(token), depth);
        }

        return CountNode(token, depth);
    }

    private int CountNode(IToken token, int depth)
    {
        if (token is not DictionaryToken node)
        {
            return 0;
        }

        if (!node.TryGet(NameToken.Kids, out var kids))
        {
            if (node.TryGet(NameToken.Contents, out var contents))
            {
                _contents.Add(contents);
            }

            return 1;
        }

        var pages = 0;
        foreach (var kid in Read(kids) is ArrayToken array ? array.Data : [])
        {
            pages += Count(kid, depth + 1);
            if (pages > MaxPages)
            {
                throw new InvalidDataException("The document has too many pages.");
            }
        }

        return pages;
    }
}
