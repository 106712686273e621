namespace Actors.Api.StaffConsole.Tallying.Events;

/// <summary>The dates, times and time zone of an event while they are being edited.</summary>
/// <param name="TimeZone">The IANA ID, or null for the organisation's time zone.</param>
public sealed record ScheduleDraft(
    DateOnly? StartDate = null,
    DateOnly? EndDate = null,
    TimeOnly? StartTime = null,
    TimeOnly? EndTime = null,
    string? TimeZone = null
)
{
    /// <summary>Whether the event has several days. A night that ends on the next date is one.</summary>
    internal bool HasSeveralDays => EndDate?.DayNumber - StartDate?.DayNumber > (EndsNextMorning ? 1 : 0);

    /// <summary>The saved distance from the first day to the last, or null once the last day is edited.</summary>
    internal int? DaysToEnd { get; init; }

    /// <summary>Whether the end time belongs to the day after the start time.</summary>
    internal bool EndsNextDay =>
        EndsNextMorning || (EndTime <= StartTime && EndTime > TimeOnly.MinValue && !HasSeveralDays);

    /// <inheritdoc cref="EventHours.IsContinuous"/>
    internal bool IsContinuous =>
        new EventHours(new("UTC", StartDate, EndDate, StartTime: StartTime, EndTime: EndTime), DayEnd).IsContinuous;

    internal TimeOnly DayEnd => EventHours.SuggestDayEnd(new(TimeZone ?? "", StartTime: StartTime, EndTime: EndTime));

    private bool EndsNextMorning =>
        EndTime <= StartTime && EndTime > TimeOnly.MinValue && EndTime <= EventHours.NightEnds;

    internal static ScheduleDraft From(EventDetails details) =>
        new(details.StartDate, details.EndDate, details.StartTime, details.EndTime, details.TimeZone)
        {
            DaysToEnd = details.EndDate?.DayNumber - details.StartDate?.DayNumber,
        };

    /// <summary>Changes the first day. The event keeps its length, unless its last day has been edited.</summary>
    internal ScheduleDraft StartOn(DateOnly? date)
    {
        var canFollow = date is null || date.Value.DayNumber + DaysToEnd <= DateOnly.MaxValue.DayNumber;
        var end = DaysToEnd is { } days && canFollow ? date?.AddDays(days) : EndDate;
        return this with { StartDate = date, EndDate = end };
    }

    internal MoveEventRequest ToRequest() =>
        new(
            Format(StartDate),
            Format(EndDate),
            EntryRulesParser.FormatTimeOfDay(StartTime) ?? "",
            EntryRulesParser.FormatTimeOfDay(EndTime) ?? "",
            TimeZone
        );

    private static string Format(DateOnly? date) =>
        date?.ToString(EntryRulesParser.DateFormat, CultureInfo.InvariantCulture) ?? "";
}
