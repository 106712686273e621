namespace Actors.Tallying.Admission;

/// <summary>The calendar week or month in which a ticket may enter once. It consists of whole days of a zone.</summary>
/// <param name="NextDay">The first day of the following period.</param>
public sealed record EntryPeriod(DateTimeOffset Start, DateOnly NextDay)
{
    /// <summary>The first day of the week in ISO 8601.</summary>
    public const DayOfWeek DefaultWeekStart = DayOfWeek.Monday;

    private const int DaysPerWeek = 7;

    /// <summary>Returns the period that contains a time, or null if the policy is neither weekly nor monthly.</summary>
    public static EntryPeriod? Find(EntryRules rules, Zone zone, DateTimeOffset time)
    {
        if (zone.Policy is not (EntryPolicy.Weekly or EntryPolicy.Monthly))
        {
            return null;
        }

        // The year 1 has no previous week.
        var day = ZoneDays.GetDay(rules, zone, time < DateTimeOffset.UnixEpoch ? DateTimeOffset.UnixEpoch : time);
        if (zone.Policy == EntryPolicy.Monthly)
        {
            var firstOfMonth = new DateOnly(day.Year, day.Month, 1);
            return new(GetStart(firstOfMonth), firstOfMonth.AddMonths(1));
        }

        var daysIntoWeek = (day.DayOfWeek - (zone.WeekStarts ?? DefaultWeekStart) + DaysPerWeek) % DaysPerWeek;
        var firstOfWeek = day.AddDays(-daysIntoWeek);
        return new(GetStart(firstOfWeek), firstOfWeek.AddDays(DaysPerWeek));

        DateTimeOffset GetStart(DateOnly date) => ZoneDays.GetPeriod(rules, zone, date).From;
    }
}
