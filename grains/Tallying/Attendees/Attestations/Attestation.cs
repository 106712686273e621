namespace Actors.Tallying.Attendees;

/// <summary>A certificate of attendance. It has another name in the code, where a certificate is a ticket.</summary>
/// <param name="Dates">The dates that the person attended, in order. There is at least one.</param>
/// <param name="HasTicks">Whether one of them rests on a tick by staff, and not on a check-in.</param>
public sealed record Attestation(
    string Name,
    ImmutableArray<AttendanceDate> Dates,
    DateOnly IssuedOn,
    bool HasTicks = false
)
{
    /// <summary>The day before which retention may have deleted some of the person's dates, or null.</summary>
    public DateOnly? CompleteFrom { get; init; }

    public IReadOnlyList<DateOnly> Days => [.. Dates.Select(date => date.Day).Distinct()];

    /// <summary>Returns the only session's or the event's hours, or for a course the number of dates.</summary>
    public string DescribeTimes(EntryRules rules, Language language)
    {
        return Dates.Length > 1 && Dates.Any(date => date.Session is not null)
            ? language.L("Dates attended: {number}", language.FormatNumber(Dates.Length))
            : FormatHours(rules, language, Dates[0].Session);
    }

    /// <summary>Returns the session's or event's hours, or an empty string. They are not the attendee's own.</summary>
    public static string FormatHours(EntryRules rules, Language language, EventSession? session = null)
    {
        if (session is not null)
        {
            return language.L("Session: {session}", SessionTexts.FormatName(language, session, rules.Event));
        }

        if (new EventHours(rules).GetPeriod() is not { Start: not null } period)
        {
            return "";
        }

        var hours = period.HasDailyHours
            ? EventDateTexts.FormatHours(language, period, rules.Event)
            : EventDateTexts.FormatPeriod(language, period, rules.Event);
        return language.L("Time of the event: {hours}", hours);
    }

    public static string ExplainDeletedDates(Language language, DateOnly completeFrom) =>
        language.L(
            "Attendance before {date} is no longer fully on record.",
            EventDateTexts.FormatDays(language, completeFrom, completeFrom)
        );

    /// <summary>Returns the days, with consecutive ones as a range, such as "16–17 March 2027".</summary>
    public IReadOnlyList<string> FormatDays(Language language) =>
        [
            .. Days.Index()
                .GroupBy(day => day.Item.DayNumber - day.Index, day => day.Item)
                .Select(run => EventDateTexts.FormatDays(language, run.First(), run.Last())),
        ];
}
