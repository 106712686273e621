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

    /// <summary>Returns the guests whom a host's invitation names.</summary>
    public static string ListGuestsForHost(MeetingDefinition meeting, IEnumerable<StoredLink> links) =>
        ListGuests(meeting, links.Where(MayBeNamed));

    /// <summary>Returns the hosts whom the invitation of a link names.</summary>
    public static string ListHostsFor(StoredLink recipient, MeetingDefinition meeting, IEnumerable<StoredLink> links)
    {
        var names = links
            .Where(link => link is { Content.Role: MeetingRole.Agent, Invited: not null })
            .Where(host => host.Number != recipient.Number && MayBeNamed(host))
            .Select(host => host.Content.Name)
            .DefaultIfEmpty(meeting.AgentFullName ?? "");
        return string.Join(", ", names);
    }

    /// <summary>A person invited without a name is named after their address, which others must not see.</summary>
    private static bool MayBeNamed(StoredLink link) =>
        link is { Revoked: null, Content: var person }
        && person.Name != person.Email
        && person.Name != person.Email?.Split('@')[0];
}
