namespace Actors.Notifications;

/// <summary>Evaluates quiet hours in their time zone.</summary>
internal static class QuietHoursRules
{
    /// <summary>
    /// Returns when the current quiet hours end. Returns <paramref name="time"/> unchanged if it is outside quiet
    /// hours.
    /// </summary>
    public static DateTimeOffset GetEnd(QuietHours? quiet, DateTimeOffset time)
    {
        if (quiet is null || quiet.From == quiet.To || !TimeZones.TryFind(quiet.TimeZone, out var zone))
        {
            return time;
        }

        var local = TimeZoneInfo.ConvertTime(time, zone);
        var minute = local.Hour * 60 + local.Minute;
        var spansMidnight = quiet.From > quiet.To;
        var isQuiet = spansMidnight
            ? minute >= quiet.From || minute < quiet.To
            : minute >= quiet.From && minute < quiet.To;
        if (!isQuiet)
        {
            return time;
        }

        var day = spansMidnight && minute >= quiet.From ? local.Date.AddDays(1) : local.Date;
        var end = day.AddMinutes(quiet.To);

        // If daylight saving time skips the end time, use the following hour.
        end = zone.IsInvalidTime(end) ? end.AddHours(1) : end;
        return new DateTimeOffset(end, zone.GetUtcOffset(end)).ToUniversalTime();
    }
}
