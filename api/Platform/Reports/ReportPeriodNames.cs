namespace Actors.Api.Reports;

/// <summary>Names the periods of reports.</summary>
internal static class ReportPeriodNames
{
    /// <summary>Returns the name of a whole year or month, and the first and last day of any other period.</summary>
    public static string Format(this ReportPeriod period, Language language)
    {
        var (from, to) = period;
        if (from.DayOfYear == 1 && to.AddDays(1) == from.AddYears(1))
        {
            return from.Year.ToString(CultureInfo.InvariantCulture);
        }

        if (from == to)
        {
            return language.FormatDate(from);
        }

        return from.Day == 1 && to.AddDays(1) == from.AddMonths(1)
            ? language.FormatMonthTitle(from)
            : $"{language.FormatDate(from)} – {language.FormatDate(to)}";
    }
}
