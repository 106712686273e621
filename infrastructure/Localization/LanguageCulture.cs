namespace Actors.Localization;

/// <summary>
/// Builds the number and date formats of a language from its translation catalog. .NET's own culture data is not
/// available, because Actors runs with InvariantGlobalization.
/// </summary>
internal static class LanguageCulture
{
    public static CultureInfo Create(Language language)
    {
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.NumberFormat.NumberGroupSeparator = language.P("thousands separator", ",");
        culture.NumberFormat.NumberDecimalSeparator = language.P("decimal separator", ".");

        var dates = culture.DateTimeFormat;
        dates.ShortDatePattern = GetPattern(language, TranslatableIn(".NET format of a short date", "d MMM yyyy"));
        dates.LongDatePattern = GetPattern(language, TranslatableIn(".NET format of a long date", "dddd d MMMM yyyy"));
        dates.MonthDayPattern = GetPattern(language, TranslatableIn(".NET format of a day", "d MMMM"));
        dates.YearMonthPattern = GetPattern(language, TranslatableIn(".NET format of a month", "MMMM yyyy"));
        dates.ShortTimePattern = GetPattern(language, TranslatableIn(".NET format of a time", "HH:mm"));

        var days = language.P("day names", "Sunday,Monday,Tuesday,Wednesday,Thursday,Friday,Saturday").Split(',');
        if (days.Length == 7)
        {
            dates.DayNames = days;
        }

        var shortDays = language.P("day names", "Sun,Mon,Tue,Wed,Thu,Fri,Sat").Split(',');
        if (shortDays.Length == 7)
        {
            dates.AbbreviatedDayNames = shortDays;
            dates.ShortestDayNames = shortDays;
        }

        var months = SplitMonths(
            language.P(
                "month names",
                "January,February,March,April,May,June,July,August,September,October,November,December"
            )
        );
        if (months is not null)
        {
            dates.MonthGenitiveNames = months;
        }

        // Some languages, such as Russian, decline a month's name after a day.
        var monthsWithoutDay = SplitMonths(
            language.P(
                "month names without a day",
                "January,February,March,April,May,June,July,August,September,October,November,December"
            )
        );
        if (monthsWithoutDay is not null)
        {
            dates.MonthNames = monthsWithoutDay;
        }

        var shortMonths = SplitMonths(language.P("month names", "Jan,Feb,Mar,Apr,May,Jun,Jul,Aug,Sep,Oct,Nov,Dec"));
        if (shortMonths is not null)
        {
            dates.AbbreviatedMonthNames = shortMonths;
            dates.AbbreviatedMonthGenitiveNames = shortMonths;
        }

        return CultureInfo.ReadOnly(culture);
    }

    /// <summary>Translates a date or time pattern. Returns the English pattern if the translation is invalid.</summary>
    public static string GetPattern(Language language, LocalizableText pattern)
    {
        var translated = language.Translate(pattern);
        try
        {
            _ = DateTimeOffset.UnixEpoch.ToString(translated, CultureInfo.InvariantCulture);
            return translated;
        }
        catch (FormatException)
        {
            return pattern.English;
        }
    }

    /// <summary>
    /// Splits a comma-separated list of months, and adds the empty thirteenth name that .NET requires. Returns null
    /// unless the list has twelve names.
    /// </summary>
    private static string[]? SplitMonths(string names) =>
        names.Split(',') is { Length: 12 } months ? [.. months, ""] : null;
}
