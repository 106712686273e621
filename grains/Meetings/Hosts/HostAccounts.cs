namespace Actors.Meetings;

/// <summary>Ties host links to staff accounts, so that a link ends when its holder leaves or loses the role.</summary>
/// <remarks>
/// A colleague without the role is invited like a host from outside, but still only until they leave.
/// </remarks>
internal sealed class HostAccounts(StaffAccountStore accounts, TimeProvider time)
{
    public static bool HasRole(StaffAccount account, DateTimeOffset now) =>
        account.Roles.Any(role =>
            role.Role is MeetingHost.StaffRole or StaffAccount.AdminRole && !(role.ExpiresAt <= now)
        );

    /// <summary>Returns the ID of the active account that holds a new link by its role, or null.</summary>
    public async Task<string?> FindHolderAsync(AddLink command) =>
        await FindAsync(command.Content, command.Account) is { IsActive: true } account && HasRole(account)
            ? account.Id
            : null;

    public async Task<StaffAccount?> FindActiveAccountAsync(string id) =>
        await accounts.FindAsync(id, CancellationToken.None) is { IsActive: true } account ? account : null;

    /// <summary>Returns the holder of each host link.</summary>
    public async Task<List<MeetingHost>> IdentifyAsync(IEnumerable<StoredLink> links)
    {
        var hosts = new List<MeetingHost>();
        foreach (var link in links.Where(link => link.Content.Role is MeetingRole.Agent))
        {
            var account = await FindAsync(link.Content, link.Account);
            var key = (account is not null && HasRole(account) ? account.Id : link.Account)
                ?? MeetingHost.GetOutsideKey(link.Content.Name);
            hosts.Add(new(link.Number, key, link.Content.Name, link.Created, link.StandsInFor));
        }

        return hosts;
    }

    /// <summary>Returns a meeting's hosts. Staff who joined from the console count only if it has no other.</summary>
    public async Task<List<MeetingHost>> ListAsync(StoredMeeting meeting, IReadOnlyList<StoredLink> links)
    {
        var hosts = await IdentifyAsync(links.Where(link => !link.IsOwnHostLink()));
        if (hosts.Count > 0)
        {
            return [.. hosts.DistinctBy(host => host.Key, StringComparer.Ordinal)];
        }

        return meeting.Content.AgentFullName is { Length: > 0 } name
            ? [new(MeetingRecord.NoLink, MeetingHost.GetOutsideKey(name), name, meeting.Created)]
            : await IdentifyAsync(links);
    }

    /// <summary>Returns whether the holder has left, or has lost the role, since the link was created.</summary>
    public async Task<bool> HasLeftAsync(StoredLink link) => await FindDepartureAsync(link) is not null;

    /// <summary>Returns whether one of the links is revoked, or belongs to a holder who has left.</summary>
    /// <param name="meetingClosed">Closing the meeting revokes links too, which does not count.</param>
    public async Task<bool> HasAnyEndedAsync(IEnumerable<StoredLink> links, DateTimeOffset? meetingClosed)
    {
        foreach (var link in links)
        {
            var isRevoked = link.Revoked is not null && link.Revoked != meetingClosed;
            if (isRevoked || await HasLeftAsync(link))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns a revoked copy of the link if its holder has left, or else the link itself.</summary>
    public async Task<StoredLink> RevokeIfLeftAsync(StoredLink link) =>
        link.Revoked is null && await FindDepartureAsync(link) is { } departure
            ? link.RevokeSilently(departure.Date ?? link.Created) with
            {
                HolderLeft = departure.Date ?? time.GetUtcNow(),
            }
            : link;

    /// <summary>Returns the links, with a revoked copy in place of each whose holder has left.</summary>
    public async Task<List<StoredLink>> RevokeIfLeftAsync(IEnumerable<StoredLink> links)
    {
        var effective = new List<StoredLink>();
        foreach (var link in links)
        {
            effective.Add(await RevokeIfLeftAsync(link));
        }

        return effective;
    }

    private async Task<Departure?> FindDepartureAsync(StoredLink link) =>
        await FindAsync(link.Content, link.Account) switch
        {
            { DeactivatedAt: { } deactivated } when deactivated >= link.Created => new(deactivated),
            var account when link.Account is not null && (account is null || !HasRole(account)) => new(Date: null),
            _ => null,
        };

    private bool HasRole(StaffAccount account) => HasRole(account, time.GetUtcNow());

    private async Task<StaffAccount?> FindAsync(LinkDefinition link, string? accountId) =>
        link switch
        {
            { Role: not MeetingRole.Agent } => null,
            { Email: { } email } => await accounts.FindByEmailAsync(email, CancellationToken.None),
            _ => accountId is null ? null : await accounts.FindAsync(accountId, CancellationToken.None),
        };

    /// <param name="Date">Null for a deleted account or role, which leaves no date.</param>
    private sealed record Departure(DateTimeOffset? Date);
}
