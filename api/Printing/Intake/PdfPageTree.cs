using System.Buffers.Binary;
using System.IO.Compression;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace Actors.Api.Printing;

/// <summary>
/// Counts and validates the pages of a PDF. If the PDF references the same page several times, each reference counts as
/// a page, because each is printed.
/// </summary>
internal sealed class PdfPageTree(Structure document)
{
    /// <summary>A PDF with more pages than this is rejected without counting the rest.</summary>
    private const int MaxPages = 1_000_000;

    /// <summary>Prevents a stack overflow on a very deep or cyclic page tree.</summary>
    private const int MaxDepth = 1_000;

    /// <summary>The maximum number of content streams checked per page.</summary>
    private const int MaxStreamsPerPage = 1_000;

    private const int ZLibHeaderLength = 2;

    /// <summary>A valid zlib header, read as a big-endian integer, is a multiple of this number (RFC 1950).</summary>
    private const int ZLibHeaderDivisor = 31;

    /// <summary>The length of an empty stream after zlib compression.</summary>
    private const int EmptyZLibLength = 8;

    /// <summary>A scratch buffer for testing whether the start of a content stream can be decompressed.</summary>
    private static readonly byte[] s_scratchBuffer = new byte[8 << 20];

    private readonly Dictionary<IndirectReference, int> _pageCounts = [];
    private readonly List<IToken> _pageContents = [];

    /// <summary>Returns the page count, or 0 if the page tree is missing or invalid.</summary>
    /// <exception cref="InvalidDataException">The tree is too deep, or has too many pages.</exception>
    public int Count()
    {
        if (!document.Catalog.CatalogDictionary.TryGet(NameToken.Pages, out var root))
        {
            return 0;
        }

        var pages = Count(root, 0);
        return HasValidDeclaredPageCount(ResolveReference(root)) ? pages : 0;
    }

    /// <summary>
    /// Returns whether the pages' content is intact enough to print. It is not if at least one page is unreadable and
    /// all other pages are blank.
    /// </summary>
    /// <remarks>
    /// A PDF that was accidentally re-encoded as text still opens, but its pages have lost their content.
    /// </remarks>
    public bool HasReadableContent() =>
        _pageContents.Exists(page => !IsBlank(page) && IsReadable(page)) || _pageContents.TrueForAll(IsReadable);

    private static bool CanDecompress(StreamToken stream)
    {
        if (!stream.StreamDictionary.TryGet(NameToken.Filter, out var filter))
        {
            return true;
        }

        var firstFilter = filter is ArrayToken { Data: [var first, ..] } ? first : filter;
        if (firstFilter is not NameToken { Data: "FlateDecode" or "Fl" } || stream.Data.Length <= ZLibHeaderLength)
        {
            return true;
        }

        try
        {
            // Like PDF viewers, check the zlib header (RFC 1950) but not the trailing checksum, which some programs
            // write incorrectly.
            using var compressed = new MemoryStream(stream.Data[ZLibHeaderLength..].ToArray(), writable: false);
            using var plain = new DeflateStream(compressed, CompressionMode.Decompress);
            _ = plain.ReadAtLeast(s_scratchBuffer, s_scratchBuffer.Length, throwOnEndOfStream: false);
            return BinaryPrimitives.ReadUInt16BigEndian(stream.Data.Span) % ZLibHeaderDivisor == 0;
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    /// <summary>
    /// Returns whether the page count that the PDF declares is positive and does not exceed the number of objects in
    /// the file. The Poppler PDF library rejects other counts.
    /// </summary>
    private bool HasValidDeclaredPageCount(IToken root) =>
        root is not DictionaryToken tree
        || !tree.TryGet(NameToken.Count, out var count)
        || TryResolveReference(count) is not NumericToken declared
        || (declared.Data > 0 && declared.Data <= Math.Max(document.Trailer.Size, _pageCounts.Count));

    private bool IsBlank(IToken contents) =>
        TryResolveReference(contents) is ArrayToken { Length: 0 } or StreamToken { Data.Length: <= EmptyZLibLength };

    private bool IsReadable(IToken contents)
    {
        // A page's /Contents is one stream or a flat array of streams (ISO 32000-1, 7.7.3.3).
        var whole = TryResolveReference(contents);
        var parts = whole is ArrayToken array
            ? array.Data.Take(MaxStreamsPerPage).Select(TryResolveReference)
            : [whole];
        return parts.All(part => part is StreamToken stream ? CanDecompress(stream) : part is not null);
    }

    private IToken? TryResolveReference(IToken token) =>
        token is IndirectReferenceToken { Data: var reference } ? document.TokenScanner.Get(reference)?.Data : token;

    private IToken ResolveReference(IToken token) =>
        token is IndirectReferenceToken reference ? document.GetObject(reference.Data).Data : token;

    private int Count(IToken token, int depth)
    {
        if (depth == MaxDepth)
        {
            throw new InvalidDataException("The page tree is too deep.");
        }

        if (token is IndirectReferenceToken { Data: var reference })
        {
            if (!_pageCounts.TryGetValue(reference, out var pages))
            {
                pages = CountNode(ResolveReference(token), depth);
                _pageCounts[reference] = pages;
            }

            return pages;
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
                _pageContents.Add(contents);
            }

            return 1;
        }

        var pages = 0;
        foreach (var kid in ResolveReference(kids) is ArrayToken array ? array.Data : [])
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
