namespace Actors.Printing;

/// <summary>
/// A selection of pages, such as <c>1-5,3,2</c>. Page numbers start at 1, and may repeat or be in any order.
/// </summary>
/// <remarks><see cref="PageRangeSyntax"/> defines what is accepted.</remarks>
/// <param name="Text">
/// The canonical form, which every terminal can read: ASCII without white space or leading zeros. Empty for all pages.
/// </param>
/// <param name="SelectedPageCount">The number of selected pages including repeats, or 0 for all pages.</param>
/// <param name="HighestPage">
/// The highest selected page, capped at <see cref="int.MaxValue"/>, or 0 for all pages.
/// </param>
public sealed record PageRanges(string Text, long SelectedPageCount, int HighestPage)
{
    /// <summary>Parses user input. Returns null if it is not a valid page selection.</summary>
    public static PageRanges? Parse(string text)
    {
        if (PageRangeSyntax.Parse(text) is not { } ranges)
        {
            return null;
        }

        return new PageRanges(
            PageRangeSyntax.Format(ranges),
            ranges.Sum(range => (long)range.Last - range.First + 1),
            ranges.Select(range => range.Last).DefaultIfEmpty().Max()
        );
    }

    /// <summary>
    /// Limits a page selection to the document's length: for 5 pages, <c>2-9,12</c> becomes <c>2-5</c>. Returns null if
    /// no page remains.
    /// </summary>
    /// <param name="text">A valid selection in the format of <see cref="Text"/>.</param>
    public static string? ClipToDocument(string text, int pages)
    {
        if (text.Length == 0)
        {
            return text;
        }

        var clipped = PageRangeSyntax
            .Parse(text)!
            .Where(range => range.First <= pages)
            .Select(range => (range.First, Math.Min(range.Last, pages)))
            .ToList();
        return clipped.Count > 0 ? PageRangeSyntax.Format(clipped) : null;
    }

    /// <summary>Returns the number of sheets needed to print a document, including all copies.</summary>
    internal static long CountSheets(int pages, PrintOptions options)
    {
        var selected = Parse(options.Pages) is { SelectedPageCount: > 0 } ranges ? ranges.SelectedPageCount : pages;
        return (options.TwoSided ? (selected + 1) / 2 : selected) * options.Copies;
    }

    /// <summary>Validates print options against a file's page count and the sheet limit.</summary>
    /// <param name="pages">The file's page count. Before the upload it is 0, and all options are valid.</param>
    public static PrintFileStatus Validate(int pages, PrintOptions options, int maxSheets)
    {
        if (pages == 0)
        {
            return PrintFileStatus.Done;
        }

        if (Parse(options.Pages)?.HighestPage > pages)
        {
            return PrintFileStatus.NoSuchPage;
        }

        return CountSheets(pages, options) > maxSheets ? PrintFileStatus.TooManySheets : PrintFileStatus.Done;
    }
}
