namespace Actors.Printing;

/// <summary>
/// The pages of a print: numbers and ranges from 1 with commas between them, such as <c>1-5,3,2</c>, in any order and with
/// repeats. Kept as ranges, so that a large one costs nothing.
/// </summary>
/// <param name="Text">Without white space; empty for all pages.</param>
/// <param name="Count">How many pages that is, repeats counted each; 0 for all.</param>
/// <param name="Last">The greatest page asked for; 0 for all, at most <see cref="int.MaxValue"/>.</param>
internal sealed record PageRanges(string Text, long Count, int Last)
{
    public const int MaxLength = 1_000;

    /// <summary>Reads a text as somebody wrote it; null when it is no pages.</summary>
    public static PageRanges? Parse(string text)
    {
        if (text.Length > MaxLength)
        {
            return null;
        }

        text = text.Any(char.IsWhiteSpace)
            ? string.Concat(text.Where(character => !char.IsWhiteSpace(character)))
            : text;
        var (count, last) = (0L, 0);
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

    /// <summary>Ranges without the pages after the last; null when none is left.</summary>
    /// <param name="text">As <see cref="Text"/> has it.</param>
    public static string? Within(string text, int pages) =>
        text.Length == 0 ? text
        : text.Split(',')
            .Select(range => range.Split('-').Select(number => ParseNumber(number)!.Value).ToList())
            .Where(range => range[0] <= pages)
            .Select(range =>
                Math.Min(range[^1], pages) is var last && last > range[0] ? $"{range[0]}-{last}" : $"{range[0]}"
            )
            .ToList()
            is [_, ..] left
            ? string.Join(',', left)
        : null;

    public static long Sheets(int pages, PrintOptions options)
    {
        var asked = Parse(options.Pages) is { Count: > 0 } ranges ? ranges.Count : pages;
        return (options.TwoSided ? (asked + 1) / 2 : asked) * options.Copies;
    }

    /// <summary>Whether a file of so many pages may be printed so.</summary>
    /// <param name="pages">The pages of the file; 0 while nobody knows.</param>
    public static PrintFileStatus Judge(int pages, PrintOptions options, int maxSheets) =>
        pages == 0 ? PrintFileStatus.Done
        : Parse(options.Pages)?.Last > pages ? PrintFileStatus.NoSuchPage
        : Sheets(pages, options) > maxSheets ? PrintFileStatus.TooManySheets
        : PrintFileStatus.Done;

    /// <summary>A number too great for any file is as good as the greatest.</summary>
    private static int? ParseNumber(string text) =>
        text.Length == 0 || !text.All(char.IsAsciiDigit) ? null
        : !int.TryParse(text, out var number) ? int.MaxValue
        : number > 0 ? number
        : null;
}
