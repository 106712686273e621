namespace Actors.Notifications;

/// <summary>Evaluates quiet hours in their time zone.</summary>
internal static class QuietHoursRules
{
    /// <summary>
    /// If <paramref name="time"/> is within the quiet hours, returns when they end. Otherwise returns
    /// <paramref name="time"/>.
    /// </summary>
    public static DateTimeOffset GetEarliestDeliveryTime(QuietHours? quiet, DateTimeOffset time)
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

        // If the end time does not exist because the clocks go forward that night, end one hour later.
        end = zone.IsInvalidTime(end) ? end.AddHours(1) : end;
        return new DateTimeOffset(end, zone.GetUtcOffset(end)).ToUniversalTime();
    }
}
