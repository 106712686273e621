namespace Actors.Storage;

/// <summary>A period of whole days, which includes both of these.</summary>
public sealed record ReportPeriod(DateOnly From, DateOnly To)
{
    /// <summary>Returns the part of each calendar month that lies within the period.</summary>
    public IEnumerable<ReportPeriod> SplitByMonth()
    {
        for (var first = From; first <= To; first = GetEndOfMonth(first).AddDays(1))
        {
            yield return new(first, new[] { GetEndOfMonth(first), To }.Min());
        }
    }

    /// <summary>Returns the same days of the year before. A period that ends with February still does so.</summary>
    public ReportPeriod ToYearBefore() =>
        new(From.AddYears(-1), To == GetEndOfMonth(To) ? GetEndOfMonth(To.AddYears(-1)) : To.AddYears(-1));

    private static DateOnly GetEndOfMonth(DateOnly day) =>
        new(day.Year, day.Month, DateTime.DaysInMonth(day.Year, day.Month));
}
