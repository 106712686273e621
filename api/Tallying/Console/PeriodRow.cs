namespace Actors.Api.StaffConsole.Tallying;

/// <summary>A period of time that is being edited, in the event's local time.</summary>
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
            Until = timeZone.ToLocalTime(window.Until),
        };

    /// <summary>Returns the start and the end as ISO 8601 times. An empty field is null.</summary>
    internal string?[] ToPair(TimeZoneInfo timeZone) =>
        [Format(From, _original?.From, timeZone), Format(Until, _original?.Until, timeZone)];

    /// <summary>An unchanged time keeps its instant, because a local time is ambiguous when the clocks go back.</summary>
    private static string? Format(DateTime? local, DateTimeOffset? original, TimeZoneInfo timeZone) =>
        original is { } instant && timeZone.ToLocalTime(instant) == local
            ? Times.Format(instant)
            : local?.ToString("s", CultureInfo.InvariantCulture);
}
