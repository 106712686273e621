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

    private readonly Dictionary<IndirectReference, int> _pageCounts = [];
    private readonly List<(IToken Contents, IToken? Resources)> _pages = [];

    /// <summary>Returns the page count, or 0 if the page tree is missing or invalid.</summary>
    /// <exception cref="InvalidDataException">The tree is too deep, or has too many pages.</exception>
    public int Count()
    {
        if (!document.Catalog.CatalogDictionary.TryGet(NameToken.Pages, out var root))
        {
            return 0;
        }

        var pages = Count(root, resources: null, depth: 0);
        return HasValidDeclaredPageCount(ResolveReference(root), pages) ? pages : 0;
    }

    /// <summary>Returns whether no page has lost its content. Such a page would be charged and print blank.</summary>
    /// <remarks>
    /// A PDF that was accidentally re-encoded as text still opens, but its pages have lost their content.
    /// </remarks>
    public bool HasReadableContent()
    {
        var inspector = new PdfContentInspector(document);
        return _pages.TrueForAll(page => inspector.Inspect(page.Contents, page.Resources) is not PdfContent.Damaged);
    }

    /// <summary>
    /// Returns whether the page count that the PDF declares is positive and does not exceed the number of objects in
    /// the file, as the Poppler PDF library requires. If it exceeds the pages that were found, pages are missing.
    /// </summary>
    private bool HasValidDeclaredPageCount(IToken root, int pages)
    {
        var limit = Math.Min(pages, Math.Max(document.Trailer.Size, _pageCounts.Count));
        return root is not DictionaryToken tree
            || !tree.TryGet(NameToken.Count, out var count)
            || TryResolveReference(count) is not NumericToken declared
            || (declared.Data > 0 && declared.Data <= limit);
    }

    private IToken? TryResolveReference(IToken token) =>
        token is IndirectReferenceToken { Data: var reference } ? document.TokenScanner.Get(reference)?.Data : token;

    private IToken ResolveReference(IToken token) =>
        token is IndirectReferenceToken reference ? document.GetObject(reference.Data).Data : token;

    private int Count(IToken token, IToken? resources, int depth)
    {
        if (depth == MaxDepth)
        {
            throw new InvalidDataException("The page tree is too deep.");
        }

        if (token is IndirectReferenceToken { Data: var reference })
        {
            if (!_pageCounts.TryGetValue(reference, out var pages))
            {
                pages = CountNode(ResolveReference(token), resources, depth);
                _pageCounts[reference] = pages;
            }

            return pages;
        }

        return CountNode(token, resources, depth);
    }

    private int CountNode(IToken token, IToken? resources, int depth)
    {
        if (token is not DictionaryToken node)
        {
            return 0;
        }

        // A page without resources inherits those of its ancestors (ISO 32000-1, 7.7.3.4).
        var nodeResources = node.Data.GetValueOrDefault("Resources") ?? resources;
        if (!node.TryGet(NameToken.Kids, out var kids))
        {
            if (node.TryGet(NameToken.Contents, out var contents))
            {
                _pages.Add((contents, nodeResources));
            }

            return 1;
        }

        var pages = 0;
        foreach (var kid in ResolveReference(kids) is ArrayToken array ? array.Data : [])
        {
            pages += Count(kid, nodeResources, depth + 1);
            if (pages > MaxPages)
            {
                throw new InvalidDataException("The document has too many pages.");
            }
        }

        return pages;
    }
}
