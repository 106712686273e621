namespace Actors.Tallying.Attendees;

/// <summary>A period for which distinct visitors are stored, with what has been counted in it.</summary>
/// <param name="Visited">Its first and last day that have arrivals, or null if all were taken back.</param>
/// <param name="Added">The sum of <see cref="ArrivalTotal.Added"/>.</param>
/// <param name="Removed">The sum of <see cref="ArrivalTotal.Removed"/>.</param>
internal sealed record VisitedPeriod(DayRange Days, DayRange? Visited, long Added, long Removed)
{
    /// <summary>Returns the days that have totals, then their months and years, and last the period of all days.</summary>
    public static List<VisitedPeriod> List(ImmutableArray<ArrivalTotal> totals)
    {
        Func<DateOnly, DayRange>[] groupings = [day => new(day, day), GetMonth, GetYear, _ => Register.AllDays];
        var periods =
            from getPeriod in groupings
            from period in totals.GroupBy(total => getPeriod(total.Day))
            select new VisitedPeriod(
                period.Key,
                FindVisited(period),
                period.Sum(total => total.Added),
                period.Sum(total => total.Removed)
            );
        return [.. periods];
    }

    /// <summary>Returns the first and last day that have arrivals, or null if none has.</summary>
    public static DayRange? FindVisited(IEnumerable<ArrivalTotal> totals)
    {
        var days = totals.Where(total => !total.IsEmpty).Select(total => total.Day).ToList();
        return days.Count == 0 ? null : new(days.Min(), days.Max());
    }

    private static DayRange GetMonth(DateOnly day) =>
        new(new(day.Year, day.Month, 1), new(day.Year, day.Month, DateTime.DaysInMonth(day.Year, day.Month)));

    private static DayRange GetYear(DateOnly day) => new(new(day.Year, 1, 1), new(day.Year, 12, 31));
}
