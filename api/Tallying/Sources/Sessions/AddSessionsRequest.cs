using Actors.Api.Repeats;

namespace Actors.Api.Tallying.Sources;

/// <summary>One session, or a series.</summary>
/// <param name="Start">An ISO 8601 time. Without an offset, it is in the campaign's time zone.</param>
/// <param name="End">The exclusive end of the first session.</param>
/// <param name="Places">The places of each session, or null for no limit.</param>
/// <param name="Repeat">An RFC 5545 rule with COUNT or UNTIL, such as <c>FREQ=WEEKLY;COUNT=8</c>.</param>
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
    /// <exception cref="ProblemException">The request describes no sessions, or too many.</exception>
    internal ImmutableArray<TimeWindow> ToTimes(TimeZoneInfo timeZone)
    {
        if (!Times.TryParse(Start, timeZone, out var start) || start is null)
        {
            throw ScheduleProblems.ForTime("start");
        }

        if (!Times.TryParseEnd(End, timeZone, out var end) || end is null)
        {
            throw ScheduleProblems.ForTime("end");
        }

        if (SlotMinutes < RepeatRule.MinSlotMinutes)
        {
            throw ProblemException.ForField(
                "slotMinutes",
                Translatable("A slot must last at least {min} minutes.", RepeatRule.MinSlotMinutes)
            );
        }

        var first = SessionRules.ToWholeSeconds(start.Value, end.Value);
        ScheduleProblems.ThrowIfRejected(SessionRules.Validate([first], Places));
        var rule = new RepeatRule(first, Repeat) { SlotMinutes = SlotMinutes, Except = Except ?? [] };
        var result = rule.Generate(timeZone);
        return result.Problem is { } problem ? throw ScheduleProblems.ForRule(problem) : result.Times;
    }
}
