namespace Actors.Meetings;

/// <summary>Computes a meeting's state after it is created, joined, rescheduled or closed.</summary>
internal static class MeetingRules
{
    private static readonly TimeSpan s_lastUsedUpdateInterval = TimeSpan.FromDays(1);

    /// <summary>A guest who joins an adjourned meeting longer than this before its start does not resume it.</summary>
    private static readonly TimeSpan s_earliestResumption = TimeSpan.FromHours(12);

    /// <summary>Returns a new meeting, which has no server yet.</summary>
    public static StoredMeeting Create(CreateMeeting command, DateTimeOffset now) =>
        new(
            command.Content,
            command.Address,
            now,
            now,
            Server: "",
            UsedServers: [],
            CreateAnswer: [],
            LastTimeRunning: null
        );

    /// <summary>Returns the meeting after a join. It is usually equal, so that most joins need no write.</summary>
    public static StoredMeeting RecordJoin(
        StoredMeeting meeting,
        string server,
        MeetingRole role,
        TimeZoneInfo zone,
        DateTimeOffset now
    )
    {
        var needsUpdate = server != meeting.Server || now - meeting.Updated > s_lastUsedUpdateInterval;
        var next = needsUpdate ? meeting.MoveTo(server) with { Updated = now } : meeting;
        return next.IsAdjourned && role is MeetingRole.User
            ? next with
            {
                IsAdjourned = next.GetStartTime(zone) > now + s_earliestResumption,
            }
            : next;
    }

    /// <summary>Moves the meeting and its links, and makes the updated invitations pending.</summary>
    public static MeetingState Reschedule(
        MeetingState state,
        MeetingMove move,
        MeetingPresence? presence,
        TimeZoneInfo zone,
        DateTimeOffset now
    )
    {
        var meeting = state.GetMeeting();
        var moved = meeting with
        {
            Content = move.Content,
            Original = meeting.Original ?? meeting.Content,
            FormerNames = meeting.GetFormerNamesAfter(move.Content.Name),
            Revision = meeting.Revision + 1,
            IsAdjourned = move.ChangesStart ? HasGuestAttended(state, presence) : meeting.IsAdjourned,
            Updated = now,
        };
        var evidence = state.Evidence.Move(MeetingHours.Of(meeting, zone), MeetingHours.Of(moved, zone));
        return state.WithEachLink(link => move.Apply(link, now)) with { Meeting = moved, Evidence = evidence };
    }

    /// <summary>Closes the meeting, and revokes the links whose invitees must get a cancellation.</summary>
    /// <remarks>Unless it is cancelled, a meeting that has taken place must stay in the calendars.</remarks>
    public static MeetingState Close(
        MeetingState state,
        bool cancel,
        MeetingPresence? presence,
        TimeZoneInfo zone,
        DateTimeOffset now
    )
    {
        var meeting = state.GetMeeting();
        if (meeting.Closed is not null)
        {
            return state;
        }

        var isHeld = HasGuestAttended(state, presence) && !meeting.IsAdjourned;
        var next = state.WithEachLink(link =>
            link.Revoked is null && (cancel || IsStillAhead(link)) ? link.Revoke(now) : link
        );
        return next with { Meeting = meeting with { Closed = now, IsCancelled = cancel } };

        // An attended meeting has taken place, unless it is adjourned or the link opens later.
        bool IsStillAhead(StoredLink link) =>
            (isHeld ? link.Content.NotBefore : meeting.GetStartTime(zone, link)) > now;
    }

    /// <summary>Cancels the meeting. One that is already closed stays as it is, with its first reason.</summary>
    public static MeetingState Cancel(MeetingState state, string? reason, TimeZoneInfo zone, DateTimeOffset now)
    {
        if (state.GetMeeting().Closed is not null)
        {
            return state;
        }

        var cancelled = Close(state, cancel: true, presence: null, zone, now);
        return cancelled with { Meeting = cancelled.GetMeeting() with { CancellationReason = reason } };
    }

    /// <summary>Removes the attendance and visits until the cutoff, and notes that the recordings are being deleted.</summary>
    public static MeetingState ExpireRecordingsAndAttendance(MeetingState state, DateTimeOffset cutoff) =>
        state with
        {
            Meeting = state.GetMeeting() with { RecordingsExpiredUntil = cutoff },
            Attendance = [.. state.GetAttendance().Where(entry => entry.LastSeen > cutoff)],
            Evidence = state.Evidence.Without(visit => visit.Until <= cutoff),
        };

    private static bool HasGuestAttended(MeetingState state, MeetingPresence? presence) =>
        presence?.Participants > presence?.Moderators || state.GetAttendance().Any(entry => !entry.IsModerator);
}
