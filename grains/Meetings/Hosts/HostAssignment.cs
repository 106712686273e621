namespace Actors.Meetings;

/// <summary>Makes a member of the team a meeting's host, alone or in place of another host.</summary>
/// <remarks>One write stores the links and the pending emails, so the meeting is never left without a host.</remarks>
internal sealed class HostAssignment(
    PersonalLinks personalLinks,
    SavedMeeting saved,
    HostAccounts hosts,
    StaffAccountStore accounts,
    IOptions<MeetingOptions> options,
    TimeProvider time
)
{
    public async Task<LinkStatus> AssignAsync(AssignHost command)
    {
        if (saved.Meeting is not { } meeting)
        {
            return LinkStatus.UnknownMeeting;
        }

        if (meeting.Closed is not null)
        {
            return LinkStatus.Closed;
        }

        if (await accounts.FindAsync(command.Account, CancellationToken.None) is not { IsActive: true } account)
        {
            return LinkStatus.UnknownHost;
        }

        await personalLinks.RevokeFormerHostsAsync();
        var active = saved.Links.Where(link => link.Revoked is null).ToList();
        var current = await hosts.IdentifyAsync(active);
        var chosen = await hosts.IdentifyAsync(active.Where(link => !link.IsOwnHostLink()));
        var isHost = chosen.Exists(host => host.Key == account.Id);
        var replaced = current.Find(host => host.Link == command.ReplacedLink);
        if (isHost && (replaced is null || replaced.Key == account.Id))
        {
            await personalLinks.FinishChangeAsync(meeting);
            return LinkStatus.Done;
        }

        if (replaced is null && command.ReplacedLink is not null)
        {
            return LinkStatus.UnknownLink;
        }

        if (replaced is null && active.Count >= options.Value.MaxLinks)
        {
            return LinkStatus.Full;
        }

        var ending = current.Where(host => host.Key == replaced?.Key).Select(host => host.Link).ToHashSet();
        var added = isHost ? null : CreateLink(meeting, account, command, replaced);
        await personalLinks.StoreChangeAsync(meeting, added, link => Update(meeting, link, ending));
        return LinkStatus.Done;
    }

    private StoredLink Update(StoredMeeting meeting, StoredLink link, HashSet<int> ending)
    {
        if (ending.Contains(link.Number))
        {
            return link.Revoke(time.GetUtcNow());
        }

        return link.Content.Role is MeetingRole.User ? personalLinks.AnnounceIfAhead(meeting, link) : link;
    }

    private StoredLink CreateLink(
        StoredMeeting meeting,
        StaffAccount account,
        AssignHost command,
        MeetingHost? replaced
    )
    {
        var content = new LinkDefinition(
            account.Id,
            MeetingRole.Agent,
            account.Name,
            SampleIds.IsSample(meeting.Content.Slug) ? null : account.Email,
            User: null,
            IsSingle: false,
            NotBefore: null,
            NotAfter: null,
            command.Locale
        );

        // A meeting that is passed on again still goes back to its first host.
        var firstHost = replaced is { IsTeamMember: true } ? replaced.StandsInFor ?? replaced.Key : null;
        var link = personalLinks.CreateLink(new AddLink(content, Invites: true, command.Address), account.Id);
        return link with { StandsInFor = firstHost == account.Id ? null : firstHost };
    }
}
