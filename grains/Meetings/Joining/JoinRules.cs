namespace Actors.Meetings;

/// <summary>Decides whether a link can be used at a given time.</summary>
internal static class JoinRules
{
    /// <summary>
    /// How long the same browser can reuse a single-use link, in case the first response was lost or BigBlueButton
    /// refused the join.
    /// </summary>
    private static readonly TimeSpan s_rejoinGracePeriod = TimeSpan.FromMinutes(10);

    /// <summary>Returns a Cancelled or InvitationOnly outcome if a shared link does not work, otherwise null.</summary>
    public static JoinOutcome? RejectSharedLink(StoredMeeting meeting, MeetingRole role, bool isInvitationOnly)
    {
        var isDisabled = isInvitationOnly && role is MeetingRole.User;
        if (meeting.IsCancelled)
        {
            return new(MeetingStatus.Cancelled) { CancellationReason = isDisabled ? null : meeting.CancellationReason };
        }

        return isDisabled ? new(MeetingStatus.InvitationOnly) : null;
    }

    /// <summary>Returns what the answer to a person's join shows of the meeting, or null if it shows nothing.</summary>
    public static VisitKind? GetVisitKind(JoinOutcome outcome) =>
        outcome.Status switch
        {
            MeetingStatus.Done => VisitKind.Joined,
            MeetingStatus.WaitingForAgent => VisitKind.Waited,
            MeetingStatus.Unavailable or MeetingStatus.Refused or MeetingStatus.NoServer => VisitKind.FailedJoin,
            _ => null,
        };

    /// <summary>The same for a personal link, which a mail scanner may have opened.</summary>
    /// <remarks>
    /// A scanner can look like any program. The holder of an emailed link uses a browser, whose page reports the wait.
    /// </remarks>
    public static VisitKind? GetVisitKind(JoinOutcome outcome, StoredLink link, JoinByLink command)
    {
        var kind = GetVisitKind(outcome);
        var mayBeScanner = link.Invited is not null && !command.Confirms && kind is VisitKind.Waited;
        return command.IsPreview || mayBeScanner ? null : kind;
    }

    /// <summary>Returns a NeedsConfirmation outcome if the request must not use the link yet, otherwise null.</summary>
    public static JoinOutcome? RejectIfUnconfirmed(StoredLink link, JoinByLink command) =>
        command.IsPreview || (link.Content.IsSingle && !command.Confirms) ? new(MeetingStatus.NeedsConfirmation) : null;

    /// <summary>Returns a Cancelled, Revoked or Used outcome if the link no longer works, otherwise null.</summary>
    public static JoinOutcome? RejectIfUnusable(
        StoredMeeting meeting,
        StoredLink link,
        string? visitor,
        ImmutableArray<AttendanceEntry> attendance,
        DateTimeOffset now
    )
    {
        if (meeting.IsCancelled)
        {
            return new(MeetingStatus.Cancelled) { CancellationReason = link.FindCancellationReason(meeting) };
        }

        if (link.Revoked is not null)
        {
            return new(MeetingStatus.Revoked);
        }

        var isRejoin =
            link.GetKeyUseTime() is { } first
            && link.UsedBy is { } browser
            && browser == visitor
            && now - first <= s_rejoinGracePeriod
            && !attendance.Any(seen => seen.LinkId == link.Content.Id && (seen.IsPresent || seen.LastSeen >= first));
        if (link.IsSpent() && !isRejoin && meeting.Closed is null)
        {
            return new(MeetingStatus.Used);
        }

        return null;
    }

    /// <summary>
    /// Checks that joining is allowed at this time. Returns null if it is, or a TooEarly or TooLate outcome.
    /// </summary>
    /// <remarks>
    /// Agents can join before the meeting's opening time. So can users, if the conference is already running.
    /// </remarks>
    public static JoinOutcome? RejectIfOutsideJoinWindow(
        StoredMeeting meeting,
        MeetingRole role,
        LinkDefinition? link,
        bool isRunning,
        DateTimeOffset now
    )
    {
        if (meeting.Closed is { } closed)
        {
            return new(MeetingStatus.TooLate, At: closed);
        }

        // Check the expiry first, so that an expired link does not learn a new opening time.
        var closes = new[] { meeting.Content.NotAfter, link?.NotAfter }.Min();
        if (now > closes)
        {
            return new(MeetingStatus.TooLate, At: closes);
        }

        var mustWaitForOpening = role is MeetingRole.User && !isRunning;
        var opens = new[] { mustWaitForOpening ? meeting.Content.NotBefore : null, link?.NotBefore }.Max();
        return now < opens ? new(MeetingStatus.TooEarly, At: opens) : null;
    }
}
