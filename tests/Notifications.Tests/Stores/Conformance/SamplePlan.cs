namespace Actors.Notifications.Tests.Stores;

/// <summary>Plans the dates of a series for tests that do not depend on its rule.</summary>
internal static class SamplePlan
{
    public static SeriesPlan For(IReadOnlyList<TimeWindow> times, TimeZoneInfo? zone = null)
    {
        zone ??= TimeZoneInfo.Utc;
        var rule = new RepeatRule(
            zone.ToLocalTime(times[0].From),
            zone.ToLocalTime(times[0].Until),
            zone.Id,
            "FREQ=WEEKLY;COUNT=1"
        );
        return new(rule, [.. times.Select(time => new RepeatDate(zone.ToLocalTime(time.From), time))]);
    }
}
