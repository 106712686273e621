namespace Actors.Printing;

/// <summary>
/// A selection of pages, such as <c>1-5,3,2</c>. Page numbers start at 1, and may repeat or be in any order.
/// </summary>
/// <param name="Text">The selection without white space. Empty for all pages.</param>
/// <param name="SelectedPageCount">The number of selected pages including repeats, or 0 for all pages.</param>
/// <param name="HighestPage">
/// The highest selected page, capped at <see cref="int.MaxValue"/>, or 0 for all pages.
/// </param>
public sealed record PageRanges(string Text, long SelectedPageCount, int HighestPage)
{
    public const int MaxTextLength = 1_000;

    /// <summary>Parses user input. Returns null if it is not a valid page selection.</summary>
    public static PageRanges? Parse(string text)
    {
        if (text.Length > MaxTextLength)
        {
            return null;
        }

        text = text.Any(char.IsWhiteSpace)
            ? string.Concat(text.Where(character => !char.IsWhiteSpace(character)))
            : text;
        var count = 0L;
        var last = 0;
        foreach (var range in text.Length == 0 ? [] : text.Split(','))
        {
            var dash = range.IndexOf('-', StringComparison.Ordinal);
            var from = ParseNumber(dash < 0 ? range : range[..dash]);
            var to = dash < 0 ? from : ParseNumber(range[(dash + 1)..]);
            if (from is not { } first || to is not { } end || first > end)
            {
                return null;
            }

            count += (long)end - first + 1;
            last = Math.Max(last, end);
        }

        return new PageRanges(text, count, last);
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

        var clipped = new List<string>();
        foreach (var range in text.Split(','))
        {
            var bounds = range.Split('-').Select(number => ParseNumber(number)!.Value).ToList();
            var first = bounds[0];
            var last = Math.Min(bounds[^1], pages);
            if (first <= pages)
            {
                clipped.Add(last > first ? $"{first}-{last}" : $"{first}");
            }
        }

        return clipped.Count > 0 ? string.Join(',', clipped) : null;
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

    /// <summary>Parses a positive page number, capped at <see cref="int.MaxValue"/>. Returns null if invalid.</summary>
    private static int? ParseNumber(string text)
    {
        if (text.Length == 0 || !text.All(char.IsAsciiDigit))
        {
            return null;
        }

        if (!int.TryParse(text, out var number))
        {
            return int.MaxValue;
        }

        return number > 0 ? number : null;
    }
}
