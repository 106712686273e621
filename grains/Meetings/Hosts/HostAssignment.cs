namespace Actors.Meetings;

/// <summary>Computes how a member of the team becomes a meeting's host, alone or in place of another host.</summary>
/// <param name="hosts">The holders of the meeting's active host links.</param>
internal sealed class HostAssignment(
    MeetingState state,
    List<MeetingHost> hosts,
    StaffAccount account,
    AssignHost command
)
{
    public bool ChangesAnything => !IsHostAlready || (Replaced is { } replaced && replaced.Key != account.Id);

    /// <summary>Whether the new host takes the meeting over, as opposed to joining its other hosts.</summary>
    public bool IsHandOver => Replaced is not null || SharedHostLink.IsOnlyHostLink(state);

    private MeetingHost? Replaced => hosts.Find(host => host.Link == command.ReplacedLink);

    /// <summary>Joining from the console does not make a member of the team the host.</summary>
    private bool IsHostAlready => ListLinksOf(account.Id).Any(link => !link.IsOwnHostLink());

    /// <summary>Returns why the host cannot be assigned, or null.</summary>
    public LinkStatus? FindObstacle(int maxLinks)
    {
        if (!ChangesAnything || Replaced is not null)
        {
            return null;
        }

        // A past meeting still lists a host who has left, so staff can choose that host to be replaced.
        var hasReplacedHostLeft = state.Links.Exists(link =>
            link.Number == command.ReplacedLink && link.HolderLeft is not null
        );
        if (command.ReplacedLink is not null && !hasReplacedHostLeft)
        {
            return LinkStatus.UnknownLink;
        }

        return state.CountActiveLinks() >= maxLinks ? LinkStatus.Full : null;
    }

    /// <summary>Returns one change for both hosts, so that the meeting is never left without a host.</summary>
    public LinkChange ToChange(DateTimeOffset now) =>
        new(
            IsHostAlready ? null : CreateLink(now),
            [.. ListLinksOf(Replaced?.Key).Select(link => link.Revoke(now))],
            RoleToUpdate: MeetingRole.User
        );

    private IEnumerable<StoredLink> ListLinksOf(string? hostKey)
    {
        var numbers = hosts.Where(host => host.Key == hostKey).Select(host => host.Link).ToHashSet();
        return state.Links.Where(link => numbers.Contains(link.Number));
    }

    private StoredLink CreateLink(DateTimeOffset now)
    {
        var content = new LinkDefinition(
            account.Id,
            MeetingRole.Agent,
            account.Name,
            state.GetMeeting().IsSample ? null : account.Email,
            User: null,
            IsSingle: false,
            NotBefore: null,
            NotAfter: null,
            command.Locale
        );

        // A meeting that is passed on again still goes back to its first host.
        var firstHost = Replaced is { IsTeamMember: true } replaced ? replaced.StandsInFor ?? replaced.Key : null;
        var link = LinkRules.Create(state, new AddLink(content, Invites: true, command.Address), account.Id, now);
        return link with { StandsInFor = firstHost == account.Id ? null : firstHost };
    }
}
