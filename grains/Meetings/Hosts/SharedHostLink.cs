namespace Actors.Meetings;

/// <summary>Decides when the link that a meeting's hosts share is replaced, so that a former host cannot use it.</summary>
internal static class SharedHostLink
{
    public static MeetingState Replace(MeetingState state) =>
        state with
        {
            HostLinkRenewals = state.HostLinkRenewals + 1,
        };

    /// <summary>Returns the next state, with a new shared link if the change takes an open meeting from a host.</summary>
    /// <remarks>Joining from the console does not make a member of the team a host.</remarks>
    public static MeetingState ReplaceIfHostIsRemoved(MeetingState current, MeetingState next)
    {
        if (next.Meeting is not { Closed: null } || next.HostLinkRenewals != current.HostLinkRenewals)
        {
            return next;
        }

        return ListHostLinks(current).Except(ListHostLinks(next)).Any() ? Replace(next) : next;
    }

    /// <summary>Returns whether the meeting's host, if it has one, can only be the holder of the shared link.</summary>
    public static bool IsOnlyHostLink(MeetingState state) => !ListHostLinks(state).Any();

    private static IEnumerable<int> ListHostLinks(MeetingState state) =>
        from link in state.Links
        where link is { Content.Role: MeetingRole.Agent, Revoked: null } && !link.IsOwnHostLink()
        select link.Number;
}
