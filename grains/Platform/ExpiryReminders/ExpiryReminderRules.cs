namespace Actors;

/// <summary>Decides when the holder of a permit or a pass is reminded that it expires.</summary>
public static class ExpiryReminderRules
{
    /// <summary>A permit or a pass expires soon from this many days before its last day.</summary>
    public const int LeadDays = 30;

    /// <summary>Reminders go out once a day, at this local hour, which leaves time to undo a wrong import.</summary>
    public const int RunHour = 9;

    /// <summary>Returns when the reminder of a term is due. For a short term, that is halfway through it.</summary>
    public static DateOnly GetDueDay(DateOnly firstDay, DateOnly lastDay) =>
        lastDay.AddDays(-Math.Clamp((lastDay.DayNumber - firstDay.DayNumber) / 2, 0, LeadDays));

    public static DateOnly GetNextRunDay(DateTimeOffset now, TimeZoneInfo zone)
    {
        var local = zone.ToLocalTime(now);
        return DateOnly.FromDateTime(local).AddDays(local.Hour < RunHour ? 0 : 1);
    }
}
