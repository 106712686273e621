namespace Actors.Meetings;

/// <summary>
/// Decides about the people whom Actors sent to the conference, and whom BigBlueButton has not listed.
/// </summary>
internal static class JoinChecks
{
    /// <summary>How long a browser may need to get into the conference.</summary>
    private static readonly TimeSpan s_loadingTime = TimeSpan.FromMinutes(2);

    /// <summary>BigBlueButton counts a person for at least this long after her connection has closed.</summary>
    private static readonly TimeSpan s_shortestStay = TimeSpan.FromSeconds(10);

    /// <summary>Returns whether a visit is a join after which no one with its role was listed.</summary>
    public static bool IsUnlisted(Visit visit, MeetingState state) =>
        visit.Kind is VisitKind.Joined
        && !(state.Attendance ?? []).Exists(entry =>
            entry.IsModerator == (visit.Role is MeetingRole.Agent) && entry.LastSeen >= visit.From
        );

    /// <summary>Returns whether it is too early to say what became of a join.</summary>
    public static bool IsPending(Visit visit, MeetingState state) =>
        visit.WasWatched is null && !state.Evidence.IsFinal && IsUnlisted(visit, state);

    /// <summary>Returns when the first pending join can be checked, or null if there is none.</summary>
    public static DateTimeOffset? FindDueTime(MeetingState state) =>
        state
            .Evidence.Visits.Where(visit => IsPending(visit, state))
            .Min(visit => (DateTimeOffset?)GetDeadline(visit, state));

    /// <summary>Notes, for each pending join that is due, whether the polls would have shown the person.</summary>
    /// <param name="answeredSince">Since when the meeting's server has answered every poll, or null.</param>
    public static MeetingState Check(
        MeetingState state,
        DateTimeOffset? answeredSince,
        TimeSpan pollInterval,
        DateTimeOffset now
    )
    {
        return state with { Evidence = state.Evidence with { Visits = [.. state.Evidence.Visits.Select(CheckIfDue)] } };

        Visit CheckIfDue(Visit visit)
        {
            var deadline = GetDeadline(visit, state);
            if (deadline > now || !IsPending(visit, state))
            {
                return visit;
            }

            var wasPolled = answeredSince <= visit.From && pollInterval <= s_shortestStay;
            return visit with { WasWatched = wasPolled && deadline - visit.From >= s_shortestStay };
        }
    }

    private static DateTimeOffset GetDeadline(Visit visit, MeetingState state)
    {
        var loaded = visit.Until + s_loadingTime;
        return state.GetMeeting().Closed is { } closed && closed < loaded ? closed : loaded;
    }
}
