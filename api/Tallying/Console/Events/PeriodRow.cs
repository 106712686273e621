namespace Actors.Api.StaffConsole.Tallying.Events;

/// <summary>A period of time that is being edited, in the event's local time.</summary>
/// <remarks>Browsers have no 24:00, so an end at midnight is edited as 23:59 of the day that it ends.</remarks>
public sealed class PeriodRow
{
    private TimeWindow? _original;

    public DateTime? From { get; set; }

    public DateTime? Until { get; set; }

    internal static PeriodRow Create(TimeWindow window, TimeZoneInfo timeZone) =>
        new()
        {
            _original = window,
            From = timeZone.ToLocalTime(window.From),
            Until = ToEditedEnd(timeZone.ToLocalTime(window.Until)),
        };

    /// <summary>Returns the start and the end as ISO 8601 times. An empty field is null.</summary>
    internal string?[] ToPair(TimeZoneInfo timeZone) =>
        [Format(From, _original?.From, timeZone), Format(GetExclusiveEnd(), _original?.Until, timeZone)];

    private static DateTime ToEditedEnd(DateTime end) => end == end.Date ? end.AddMinutes(-1) : end;

    private DateTime? GetExclusiveEnd() =>
        Until is { Hour: 23, Minute: 59, Year: < 9999 } end ? end.Date.AddDays(1) : Until;

    /// <summary>An unchanged time keeps its instant, because a local time is ambiguous when the clocks go back.</summary>
    private static string? Format(DateTime? local, DateTimeOffset? original, TimeZoneInfo timeZone) =>
        original is { } instant && timeZone.ToLocalTime(instant) == local
            ? Times.Format(instant)
            : local?.ToString("s", CultureInfo.InvariantCulture);
}
