using System.Buffers.Binary;
using System.IO.Compression;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Tokens;

namespace Actors.Api.Printing;

/// <summary>Finds out whether a PDF page is blank, visible or damaged, including its images and nested forms.</summary>
/// <remarks>Not thread-safe. It runs in <see cref="PdfWorker"/>, which checks one file at a time.</remarks>
internal sealed class PdfContentInspector(Structure document)
{
    private const int MaxStreamsPerPage = 1_000;
    private const int MaxFormDepth = 20;

    /// <summary>Only the start of a page's content is inspected.</summary>
    private const int MaxDecodedBytes = 8 << 20;

    /// <summary>Much less of an image is inspected, because a scan has a large one on every page.</summary>
    private const int MaxDecodedImageBytes = 64 << 10;

    /// <summary>PdfPig decodes a stream as a whole, so it is given only short ones, such as blank pages.</summary>
    private const int MaxBytesForOtherFilters = 4 << 10;

    private const int MaxBytesBeforeJpeg = 256;
    private const int ZLibHeaderLength = 2;

    /// <summary>A valid zlib header, read as a big-endian integer, is a multiple of this number (RFC 1950).</summary>
    private const int ZLibHeaderDivisor = 31;

    private static readonly byte[] s_buffer = new byte[MaxDecodedBytes];

    private readonly HashSet<IndirectReference> _objectsOfPage = [];

    /// <summary>Saves inspecting an object that all pages share, such as a letterhead, for each of them.</summary>
    private readonly HashSet<IndirectReference> _visibleObjects = [];

    private static ReadOnlySpan<byte> JpegStart => [0xFF, 0xD8];

    public PdfContent Inspect(IToken contents, IToken? resources)
    {
        _objectsOfPage.Clear();
        return Inspect(contents, resources, depth: 0);
    }

    private static IReadOnlyList<IToken> GetFilters(StreamToken stream) =>
        stream.StreamDictionary.Data.GetValueOrDefault("Filter") switch
        {
            null => Array.Empty<IToken>(),
            ArrayToken array => array.Data,
            var filter => new[] { filter },
        };

    private static bool IsFlate(IToken filter) => filter is NameToken { Data: "FlateDecode" or "Fl" };

    /// <summary>Decompresses the start of a stream into the buffer. Returns its length, or null if damaged.</summary>
    private static int? Inflate(StreamToken stream, int maxBytes)
    {
        if (stream.Data.Length <= ZLibHeaderLength)
        {
            return 0;
        }

        // Like PDF viewers, check the zlib header but not the trailing checksum, which some programs write incorrectly.
        if (BinaryPrimitives.ReadUInt16BigEndian(stream.Data.Span) % ZLibHeaderDivisor != 0)
        {
            return null;
        }

        try
        {
            var start = stream.Data[ZLibHeaderLength..Math.Min(stream.Data.Length, maxBytes)];
            using var compressed = new ReadOnlyMemoryStream(start);
            using var plain = new DeflateStream(compressed, CompressionMode.Decompress);
            return plain.ReadAtLeast(s_buffer.AsSpan(0, maxBytes), maxBytes, throwOnEndOfStream: false);
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Viewers skip stray bytes before the marker that starts a JPEG.</summary>
    private static bool StartsLikeJpeg(ReadOnlySpan<byte> data) =>
        data[..Math.Min(data.Length, MaxBytesBeforeJpeg)].IndexOf(JpegStart) >= 0;

    private static PdfContent InspectImage(StreamToken image)
    {
        var isIntact = GetFilters(image) switch
        {
            [var first, ..] when IsFlate(first) => Inflate(image, MaxDecodedImageBytes) is > 0,
            [NameToken { Data: "DCTDecode" }, ..] => StartsLikeJpeg(image.Data.Span),
            _ => true,
        };
        return isIntact ? PdfContent.Visible : PdfContent.Damaged;
    }

    /// <summary>Appends a content stream's operators. Returns the verdict instead if they cannot be read.</summary>
    private static PdfContent? AppendOperators(StreamToken stream, StringBuilder operators)
    {
        var filters = GetFilters(stream);
        ReadOnlySpan<byte> plain = stream.Data.Span;
        if (filters is [var first, ..] && IsFlate(first))
        {
            if (Inflate(stream, MaxDecodedBytes) is not { } length)
            {
                return PdfContent.Damaged;
            }

            plain = s_buffer.AsSpan(0, length);
        }

        var needsOtherFilters = filters.Count > 1 || (filters is [var only] && !IsFlate(only));
        if (needsOtherFilters || stream.StreamDictionary.Data.ContainsKey("DecodeParms"))
        {
            if (stream.Data.Length > MaxBytesForOtherFilters || TryDecode(stream) is not { } decoded)
            {
                // A viewer may well be able to read it, so do not reject the file for this.
                return PdfContent.Visible;
            }

            plain = decoded;
        }

        var room = Math.Max(MaxDecodedBytes - operators.Length, 0);
        operators.Append(Encoding.Latin1.GetString(plain[..Math.Min(plain.Length, room)])).Append('\n');
        return null;
    }

    private static byte[]? TryDecode(StreamToken stream)
    {
        try
        {
            return stream.Decode(DefaultFilterProvider.Instance).ToArray();
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return null;
        }
    }

    private PdfContent Inspect(IToken contents, IToken? resources, int depth)
    {
        // A page's /Contents is one stream or a flat array of streams (ISO 32000-1, 7.7.3.3).
        var whole = Resolve(contents);
        var parts = whole is ArrayToken array ? array.Data.Take(MaxStreamsPerPage).Select(Resolve) : [whole];
        var operators = new StringBuilder();
        foreach (var part in parts)
        {
            if (part is null)
            {
                return PdfContent.Damaged;
            }

            if (part is StreamToken stream && AppendOperators(stream, operators) is { } verdict)
            {
                return verdict;
            }
        }

        var scanner = new PdfOperatorScanner();
        return scanner.FindMark(operators.ToString())
            ? PdfContent.Visible
            : InspectObjects(scanner.ObjectNames, resources, depth);
    }

    /// <summary>Inspects the images and forms (XObjects) of a page that draws nothing itself, such as a scan.</summary>
    private PdfContent InspectObjects(IEnumerable<string> names, IToken? resources, int depth)
    {
        var result = PdfContent.Blank;
        foreach (var name in names)
        {
            if (GetEntry(GetEntry(resources, "XObject"), name) is not { } reference)
            {
                continue;
            }

            var content = InspectObject(reference, resources, depth);
            if (content is PdfContent.Visible)
            {
                if (reference is IndirectReferenceToken visible)
                {
                    _visibleObjects.Add(visible.Data);
                }

                return content;
            }

            if (content is PdfContent.Damaged)
            {
                result = content;
            }
        }

        return result;
    }

    private PdfContent InspectObject(IToken reference, IToken? pageResources, int depth)
    {
        if (reference is IndirectReferenceToken known && _visibleObjects.Contains(known.Data))
        {
            return PdfContent.Visible;
        }

        // Inspect each object once, because forms that place each other would take exponential time.
        if (reference is IndirectReferenceToken indirect && !_objectsOfPage.Add(indirect.Data))
        {
            return PdfContent.Blank;
        }

        if (Resolve(reference) is not StreamToken stream || depth == MaxFormDepth)
        {
            return PdfContent.Damaged;
        }

        var entries = stream.StreamDictionary.Data;
        return Resolve(entries.GetValueOrDefault("Subtype")) is NameToken { Data: "Form" }
            ? Inspect(stream, entries.GetValueOrDefault("Resources") ?? pageResources, depth + 1)
            : InspectImage(stream);
    }

    private IToken? GetEntry(IToken? dictionary, string key) =>
        Resolve(dictionary) is DictionaryToken entries ? entries.Data.GetValueOrDefault(key) : null;

    private IToken? Resolve(IToken? token) => document.TryResolve(token);
}
