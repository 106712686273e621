using Actors.Api.Repeats;

namespace Actors.Api.Tallying.Sources;

/// <summary>One session, or a series.</summary>
/// <param name="Start">An ISO 8601 time. Without an offset, it is in the campaign's time zone.</param>
/// <param name="End">The exclusive end of the first session.</param>
/// <param name="Places">The places of each session, or null for no limit.</param>
/// <param name="Repeat">
/// An RFC 5545 rule with COUNT or UNTIL, such as <c>FREQ=WEEKLY;COUNT=8</c>. A month that lacks the rule's date gets
/// its last day, unless the rule has <c>SKIP=OMIT</c>.
/// </param>
/// <param name="SlotMinutes">Cuts the time from start to end into sessions of this length, at least 5.</param>
/// <param name="Except">The dates to leave out. They still count towards COUNT.</param>
public sealed record AddSessionsRequest(
    string Start,
    string End,
    int? Places = null,
    string? Repeat = null,
    int? SlotMinutes = null,
    DateOnly[]? Except = null
)
{
    /// <exception cref="ProblemException">A value of the form is missing.</exception>
    internal static AddSessionsRequest From(RepeatDraft draft, TimeZoneInfo timeZone, int? places) =>
        draft.ToRule(timeZone) is { } rule
            ? new($"{rule.Start:s}", $"{rule.End:s}", places, rule.Repeat, rule.SlotMinutes, [.. rule.Except])
            : throw ScheduleProblems.ForRule(RepeatProblem.Empty);

    /// <summary>Returns the times of the sessions, and their series if they repeat.</summary>
    /// <exception cref="ProblemException">The request describes no sessions, or too many.</exception>
    internal (ImmutableArray<TimeWindow> Times, SessionSeries? Series) ToSessions(TimeZoneInfo timeZone)
    {
        if (!Times.TryParse(Start, timeZone, out var start) || start is null)
        {
            throw ScheduleProblems.ForTime("start");
        }

        if (!Times.TryParseEnd(End, timeZone, out var end) || end is null)
        {
            throw ScheduleProblems.ForTime("end");
        }

        if (SlotMinutes < RepeatGenerator.MinSlotMinutes)
        {
            throw ProblemException.ForField(
                "slotMinutes",
                Translatable("A slot must last at least {min} minutes.", RepeatGenerator.MinSlotMinutes)
            );
        }

        var first = SessionRules.ToWholeSeconds(start.Value, end.Value);
        if (string.IsNullOrWhiteSpace(Repeat))
        {
            return (CutSingleDate(first, timeZone), null);
        }

        var rule = new RepeatRule(
            ReadTypedTime(Start, first.From, timeZone),
            ReadTypedTime(End, first.Until, timeZone),
            timeZone.Id,
            Repeat
        )
        {
            SlotMinutes = SlotMinutes,
        }.LeaveOut(Except ?? []);
        var hours =
            rule.Start < rule.End && first.From >= first.Until ? timeZone.ToWindow(rule.Start, rule.End) : first;
        ScheduleProblems.ThrowIfRejected(SessionRules.Validate([hours], Places));
        var result = rule.Generate();
        return result.Problem is { } problem
            ? throw ScheduleProblems.ForRule(problem)
            : (result.GetTimes(), SessionRules.CreateSeries(rule, result.Dates.Max(date => date.Original), Places));
    }

    /// <summary>Returns the local time of an instant, or the time in its text if the clocks skip that.</summary>
    private static DateTime ReadTypedTime(string text, DateTimeOffset instant, TimeZoneInfo timeZone)
    {
        var isRead = DateTimeOffset.TryParse(
            text,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var written
        );
        var isSkipped =
            isRead && timeZone.IsInvalidTime(written.DateTime) && timeZone.ToInstant(written.DateTime) == instant;
        return isSkipped ? written.DateTime : timeZone.ToLocalTime(instant);
    }

    /// <remarks>The instants are kept, because a local time can occur twice.</remarks>
    private ImmutableArray<TimeWindow> CutSingleDate(TimeWindow hours, TimeZoneInfo timeZone)
    {
        ScheduleProblems.ThrowIfRejected(SessionRules.Validate([hours], Places));
        var isLeftOut = Except?.Contains(DateOnly.FromDateTime(timeZone.ToLocalTime(hours.From))) is true;
        ImmutableArray<TimeWindow> slots = isLeftOut ? [] : [.. RepeatGenerator.CutIntoSlots(hours, SlotMinutes)];
        return slots.IsEmpty ? throw ScheduleProblems.ForRule(RepeatProblem.Empty) : slots;
    }
}
