using Actors.Api.Tallying;

namespace Actors.Api.StaffConsole.Tallying;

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

    private bool EndsNextMorning =>
        EndTime <= StartTime && EndTime > TimeOnly.MinValue && EndTime <= EventHours.NightEnds;

    internal static ScheduleDraft From(EventDetails details) =>
        new(details.StartDate, details.EndDate, details.StartTime, details.EndTime, details.TimeZone);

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
