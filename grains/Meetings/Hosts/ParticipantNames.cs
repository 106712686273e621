namespace Actors.Meetings;

/// <summary>Names the people of a meeting in lists and invitations.</summary>
internal static class ParticipantNames
{
    /// <summary>Also limits how many updates a host receives while a long list of guests is invited.</summary>
    private const int MaxGuests = 3;

    public static string ListGuests(MeetingDefinition meeting, IEnumerable<StoredLink> links)
    {
        var names = links
            .Where(link => link.Content.Role is MeetingRole.User)
            .Select(link => link.Content.Name)
            .DefaultIfEmpty(meeting.UserFullName ?? "")
            .ToList();
        return string.Join(", ", names.Take(MaxGuests)) + (names.Count > MaxGuests ? "…" : "");
    }

    /// <summary>Returns the guests whom a host's email names.</summary>
    /// <param name="cancelledAt">When the host's link ended. A cancelled meeting ends all links together.</param>
    public static string ListGuestsForHost(
        MeetingDefinition meeting,
        IEnumerable<StoredLink> links,
        DateTimeOffset? cancelledAt = null
    ) =>
        ListGuests(
            meeting,
            links.Where(link => (link.Revoked is null || link.Revoked == cancelledAt) && HasOwnName(link))
        );

    /// <summary>Returns the hosts whom the invitation of a link names.</summary>
    public static string ListHostsFor(StoredLink recipient, MeetingDefinition meeting, IEnumerable<StoredLink> links)
    {
        var names = links
            .Where(link => link is { Content.Role: MeetingRole.Agent, Invited: not null })
            .Where(host => host.Number != recipient.Number && host.Revoked is null && HasOwnName(host))
            .Select(host => host.Content.Name)
            .DefaultIfEmpty(meeting.AgentFullName ?? "");
        return string.Join(", ", names);
    }

    /// <summary>A person invited without a name is named after their address, which others must not see.</summary>
    public static bool HasOwnName(StoredLink link) =>
        link.Content.Name != link.Content.Email && link.Content.Name != link.Content.Email?.Split('@')[0];
}
