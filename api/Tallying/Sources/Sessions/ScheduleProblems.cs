using Actors.Api.Repeats;

namespace Actors.Api.Tallying.Sources;

/// <summary>The errors of changes to sessions.</summary>
internal static class ScheduleProblems
{
    public static readonly Problem InUse = new(
        "event_session_in_use",
        409,
        Translatable("People are expected at this session, or it has had tickets or sign-ups. Call it off instead.")
    );

    public static readonly Problem TimesTaken = new(
        "event_session_exists",
        409,
        Translatable("Another session has the same start and end.")
    );
    public static readonly Problem Ended = new(
        "event_ended",
        409,
        Translatable("A session or event that is over cannot be called off.")
    );

    public static readonly Problem SeriesUnknown = new(
        "event_series_unknown",
        404,
        Translatable("This event has no such series.")
    );

    public static ProblemException ForTime(string field) =>
        ProblemException.ForField(field, Translatable("'{field}' must be an ISO 8601 time.", field));

    public static ProblemException ForRule(RepeatProblem problem, string field = "repeat") =>
        ProblemException.ForField(
            field,
            problem switch
            {
                RepeatProblem.Empty => Translatable("No date matches these choices."),
                RepeatProblem.TooMany => Translatable(
                    "Add at most {max} sessions at a time, within {years} years.",
                    RepeatGenerator.MaxTimes,
                    RepeatGenerator.MaxYears
                ),
                _ => Translatable("'repeat' must be a rule with COUNT or UNTIL, such as FREQ=WEEKLY;COUNT=8."),
            }
        );

    public static void ThrowIfRejected(ScheduleStatus? status)
    {
        if (status is null or ScheduleStatus.Saved)
        {
            return;
        }

        throw status switch
        {
            ScheduleStatus.InvalidTimes => ProblemException.ForField(
                "end",
                Translatable("A session must end after it starts, and last at most {max} days.", EventSession.MaxDays)
            ),
            ScheduleStatus.InvalidPlaces => ProblemException.ForField(
                "places",
                Translatable("A session can have 0 to {max} places.", EventSession.MaxPlaces)
            ),
            ScheduleStatus.TooMany => ProblemException.ForField(
                "repeat",
                Translatable("An event can have at most {max} sessions.", EventSession.MaxPerCampaign)
            ),
            ScheduleStatus.UnknownSession => new ProblemException(TallyProblems.SessionUnknown),
            ScheduleStatus.CalledOff => new ProblemException(TallyProblems.SessionCalledOff),
            ScheduleStatus.TimesTaken => new ProblemException(TimesTaken),
            ScheduleStatus.Ended => new ProblemException(Ended),
            ScheduleStatus.PeopleWaiting => ProblemException.ForField(
                "end",
                Translatable("People are waiting for a place in this session, so it cannot be moved into the past.")
            ),
            _ => new ProblemException(TallyProblems.CampaignClosed),
        };
    }
}
