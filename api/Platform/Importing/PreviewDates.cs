using System.Text.RegularExpressions;

namespace Actors.Api.Importing;

/// <summary>Writes out the ISO dates of a preview, so that the user sees which day and month were read.</summary>
internal static partial class PreviewDates
{
    public static string Localize(string text, Language language) =>
        IsoDateRegex()
            .Replace(text, date =>
                Times.TryParseDate(date.Value, out var day) ? language.FormatDayWithYear(day) : date.Value
            );

    /// <summary>Matches only a whole word, so that a reference such as AT-2027-06-03 stays as it is.</summary>
    [GeneratedRegex(
        @"(?<![^\s(])\d{4}-\d\d-\d\d(?=[,.)?]*(\s|$))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1_000
    )]
    private static partial Regex IsoDateRegex();
}
