namespace Actors.Printing;

/// <summary>Reads and writes a comma-separated list of page numbers and ranges, such as <c>1-5, 8</c>.</summary>
/// <remarks>
/// White space may surround a number, but not split it: <c>1 2</c> is refused, because it could mean one page or two.
/// The web pages have the same grammar in <c>web/src/printing/common/page-ranges.ts</c>. Both implementations run the
/// cases in <c>tests/page-ranges/cases.json</c>.
/// </remarks>
internal static class PageRangeSyntax
{
    public const int MaxTextLength = 1_000;

    /// <summary>The hyphens, dashes and minus signs of keyboards and word processors, and the French "à".</summary>
    private const string Dashes = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\uff0dà";

    /// <summary>The Arabic, ideographic and full-width commas, and the semicolon.</summary>
    private const string Commas = "\u060c\u3001\uff0c;";

    /// <summary>Returns the ranges in their order, an empty list for all pages, or null for invalid text.</summary>
    public static List<(int First, int Last)>? Parse(string text)
    {
        if (text.Length > MaxTextLength)
        {
            return null;
        }

        var ranges = new List<(int First, int Last)>();
        if (string.IsNullOrWhiteSpace(text))
        {
            return ranges;
        }

        foreach (var item in string.Concat(TypedCode.Normalize(text).Select(ToAscii)).Split(','))
        {
            var bounds = item.Split('-');
            if (
                bounds.Length > 2
                || ParseNumber(bounds[0]) is not { } first
                || ParseNumber(bounds[^1]) is not { } last
                || first > last
            )
            {
                return null;
            }

            ranges.Add((first, last));
        }

        return ranges;
    }

    /// <summary>Writes ranges in canonical form.</summary>
    public static string Format(IEnumerable<(int First, int Last)> ranges) =>
        string.Join(
            ',',
            ranges.Select(range => range.First == range.Last ? $"{range.First}" : $"{range.First}-{range.Last}")
        );

    private static char ToAscii(char character)
    {
        if (Dashes.Contains(character, StringComparison.Ordinal))
        {
            return '-';
        }

        return Commas.Contains(character, StringComparison.Ordinal) ? ',' : character;
    }

    /// <summary>Parses a positive page number, capped at <see cref="int.MaxValue"/>. Returns null if invalid.</summary>
    private static int? ParseNumber(string text)
    {
        var digits = text.Trim();
        if (digits.Length == 0 || !digits.All(char.IsAsciiDigit))
        {
            return null;
        }

        if (!int.TryParse(digits, out var number))
        {
            return int.MaxValue;
        }

        return number > 0 ? number : null;
    }
}
