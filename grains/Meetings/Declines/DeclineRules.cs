namespace Actors.Meetings;

/// <summary>Decides when a guest can say "I cannot come" or take that back, and when that is reported.</summary>
internal static class DeclineRules
{
    /// <summary>A guest's later answers are combined into one report an hour, so that they flood no inbox.</summary>
    private const int MaxImmediateReports = 4;

    private static readonly TimeSpan s_reportInterval = TimeSpan.FromHours(1);

    /// <summary>Returns until when the holder of a link can answer, or null if not at all.</summary>
    public static DateTimeOffset? FindDeadline(StoredMeeting meeting, StoredLink link, TimeZoneInfo zone)
    {
        var isOffered =
            meeting is { Content.AllowsDeclining: true, Closed: null }
            && link is { Content.Role: MeetingRole.User, Revoked: null }
            && !link.IsSpent();
        return isOffered && meeting.GetStartTime(zone, link) is { } start
            ? new[] { start, link.Content.NotAfter, meeting.Content.NotAfter }.Min()
            : null;
    }

    public static bool CanAnswer(StoredMeeting meeting, StoredLink link, TimeZoneInfo zone, DateTimeOffset now) =>
        now < FindDeadline(meeting, link, zone);

    /// <summary>Returns the state with a guest's answer, or the same instance if the answer is unchanged.</summary>
    public static MeetingState Answer(MeetingState state, int linkNumber, bool isDeclined, DateTimeOffset now)
    {
        var link = state.Links.Single(known => known.Number == linkNumber);
        var wasDeclined = link.Declined is not null;
        return isDeclined == wasDeclined ? state : state.WithLink(link with { Declined = isDeclined ? now : null });
    }

    /// <summary>Returns when a guest's changed answer must be reported, or null if it has been.</summary>
    public static DateTimeOffset? FindReportTime(StoredLink guest, DateTimeOffset now)
    {
        var isDeclined = guest.Declined is not null;
        var last = guest.DeclineReport;
        if (guest.Revoked is not null || isDeclined == (last?.IsDeclined ?? false))
        {
            return null;
        }

        return last?.Number >= MaxImmediateReports ? last.At + s_reportInterval : now;
    }

    /// <summary>Returns the hosts who get emails about a guest's answers now.</summary>
    public static List<StoredLink> ListHostsToEmail(
        MeetingState state,
        StoredLink guest,
        TimeZoneInfo zone,
        DateTimeOffset now
    )
    {
        var meeting = state.GetMeeting();
        var isOver = meeting.Closed is not null || meeting.GetEndTime(zone, guest) <= now;
        return isOver || guest.Revoked is not null
            ? []
            : state.Links.FindAll(link =>
                link is { Content.Role: MeetingRole.Agent, Revoked: null, Invited: not null }
            );
    }

    /// <remarks>It starts like the IDs of the guest's own emails, so that the guest's erasure finds it.</remarks>
    public static string GetMailId(Guid meetingId, StoredLink guest, int reportNumber, StoredLink host)
    {
        var prefix = InvitationSender.GetMailIdPrefix(meetingId, guest.Number, guest.Created);
        return $"{prefix}answer-{guest.Moves}-{reportNumber}-{host.Number}";
    }

    /// <summary>Returns the host whom an email is for, unless a later report or a move has outdated it.</summary>
    public static StoredLink? FindHostIfCurrent(
        string mailId,
        Guid meetingId,
        MeetingState state,
        TimeZoneInfo zone,
        DateTimeOffset now
    )
    {
        // An email is queued before its report is stored, so it can be one ahead.
        var hosts =
            from guest in state.Links
            let prefix = InvitationSender.GetMailIdPrefix(meetingId, guest.Number, guest.Created)
            where mailId.StartsWith(prefix, StringComparison.Ordinal)
            let stored = guest.DeclineReport?.Number ?? 0
            from host in ListHostsToEmail(state, guest, zone, now)
            where
                mailId == GetMailId(meetingId, guest, stored, host)
                || mailId == GetMailId(meetingId, guest, stored + 1, host)
            select host;
        return hosts.FirstOrDefault();
    }
}
