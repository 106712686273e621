namespace Actors.Meetings;

/// <summary>Decides whether a personal link can be added or invited, and what its change means for the others.</summary>
internal static class LinkRules
{
    /// <summary>
    /// The minimum time between two invitations for one link. A request that comes sooner is treated as a double click
    /// and sends no second email.
    /// </summary>
    private static readonly TimeSpan s_minInvitationInterval = TimeSpan.FromMinutes(1);

    /// <summary>Returns why a link cannot be added, or null. A repeated request is not rejected.</summary>
    /// <param name="hash">The link's <see cref="MeetingKeys.HashLinkAsync"/>.</param>
    public static LinkStatus? RejectNewLink(MeetingState state, LinkDefinition content, string hash, int maxLinks)
    {
        if (state.GetMeeting().Closed is not null)
        {
            return LinkStatus.Closed;
        }

        if (state.FindActiveLink(content.Id) is { } existing)
        {
            return (existing.Original ?? existing.Content) == content ? null : LinkStatus.NotUnique;
        }

        if (state.ErasedLinks?.Contains(hash) is true)
        {
            return LinkStatus.NotUnique;
        }

        return state.CountActiveLinks() >= maxLinks ? LinkStatus.Full : null;
    }

    /// <summary>Returns why a link's holder cannot be invited, or null.</summary>
    public static LinkStatus? RejectInvitation(StoredMeeting meeting, StoredLink link)
    {
        if (meeting.Closed is not null)
        {
            return LinkStatus.Closed;
        }

        return link.Content.Email is null ? LinkStatus.NotInvitable : null;
    }

    public static bool IsRepeatedInvitation(StoredLink link, DateTimeOffset now) =>
        !link.IsSpent() && now - link.Invited < s_minInvitationInterval;

    /// <summary>Returns the meeting's next link.</summary>
    /// <param name="account">The ID of the staff account that holds the link, or null.</param>
    public static StoredLink Create(MeetingState state, AddLink command, string? account, DateTimeOffset now)
    {
        var ended = FindLinkOfReturningHost(state, command.Content);
        return new(
            state.LastLink + 1,
            command.Content,
            now,
            FirstUsed: null,
            UsedBy: null,
            Revoked: null,
            command.Invites && command.Content.Email is not null ? now : null,
            Sequence: ended is null ? 0 : ended.Sequence + 1,
            command.Address,
            Mailed: 0,
            Joined: 0,
            IsReminded: false,
            Account: account,
            InheritedCalendarId: ended?.GetCalendarId()
        );
    }

    public static LinkChange Add(MeetingState state, StoredLink added) =>
        new(added, Revoked: [], GetRoleToUpdate(state, [.. state.Links, added]));

    public static LinkChange Revoke(MeetingState state, StoredLink revoked) =>
        new(Added: null, [revoked], GetRoleToUpdate(state, state.WithLink(revoked).Links));

    /// <summary>Staff who leave get no cancellation, so a new link must replace the event in their calendar.</summary>
    private static StoredLink? FindLinkOfReturningHost(MeetingState state, LinkDefinition content)
    {
        if (content is not { Role: MeetingRole.Agent, Email: { } email })
        {
            return null;
        }

        var latest = state.Links.FindLast(link =>
            link.Content.Role is MeetingRole.Agent
            && email.Equals(link.Content.Email, StringComparison.OrdinalIgnoreCase)
        );
        return latest?.HolderLeft is null ? null : latest;
    }

    /// <summary>Hosts get an updated invitation if the guests whom it names change.</summary>
    private static MeetingRole? GetRoleToUpdate(MeetingState state, List<StoredLink> next)
    {
        var content = state.GetMeeting().Content;
        var before = ParticipantNames.ListGuestsForHost(content, state.Links);
        return before == ParticipantNames.ListGuestsForHost(content, next) ? null : MeetingRole.Agent;
    }
}
