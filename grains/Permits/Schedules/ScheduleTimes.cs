using Cronos;

namespace Actors.Permits;

/// <summary>Calculates when a scheduled job runs.</summary>
internal static class ScheduleTimes
{
    /// <summary>Returns the next scheduled time in UTC, or null if there is none.</summary>
    public static DateTimeOffset? GetNext(string cron, DateTimeOffset after, TimeZoneInfo zone) =>
        cron == PermitJobs.DisabledCron
            ? null
            : CronExpression.Parse(cron, CronFormat.IncludeSeconds).GetNextOccurrence(after, zone)?.ToUniversalTime();

    /// <summary>Returns when the planned run is due in the organisation's current time zone.</summary>
    /// <remarks>
    /// The run keeps its local date and time. Planning it anew would skip a run whose time has passed in the new zone,
    /// or repeat one whose time is still to come there.
    /// </remarks>
    public static DateTimeOffset? GetDueTime(ScheduleState state, TimeZoneInfo zone)
    {
        var plannedZone = GetPlannedZone(state, zone);
        if (plannedZone.Id == zone.Id || state is not { Next: { } next, Cron: { } cron })
        {
            return state.Next;
        }

        // Retries and hourly jobs have no time of day, and moving them would pause them for hours.
        var keepsInstant = state.Failures > 0 || GetNext(cron, next, plannedZone) <= next.AddHours(1);
        return keepsInstant ? next : zone.ToInstant(plannedZone.ToLocalTime(next)).ToUniversalTime();
    }

    /// <summary>
    /// Returns when a late run was due, and the first scheduled time of each further day that it makes up for.
    /// </summary>
    public static List<DateTimeOffset> ListDueTimes(
        string cron,
        DateTimeOffset due,
        DateTimeOffset now,
        TimeZoneInfo zone
    )
    {
        List<DateTimeOffset> times = [due < now ? due : now];
        while (GetNext(cron, GetEndOfDay(times[^1]), zone) is { } next && next <= now)
        {
            times.Add(next);
        }

        return times;

        DateTimeOffset GetEndOfDay(DateTimeOffset time) =>
            zone.ToInstant(zone.ToLocalTime(time).Date.AddDays(1)).AddSeconds(-1);
    }

    public static TimeZoneInfo GetPlannedZone(ScheduleState state, TimeZoneInfo fallback) =>
        state.TimeZone is { } id && TimeZones.TryFind(id, out var zone) ? zone : fallback;
}
