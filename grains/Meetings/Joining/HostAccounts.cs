namespace Actors.Meetings;

/// <summary>Ties host links to staff accounts, so that a link stops working when its holder leaves.</summary>
internal sealed class HostAccounts(StaffAccountStore accounts)
{
    /// <summary>Returns the ID of the active account that holds a new link, or null.</summary>
    public async Task<string?> FindHolderAsync(AddLink command) =>
        await FindAsync(command.Content, command.Account) is { IsActive: true } account ? account.Id : null;

    /// <summary>Returns whether the holder's account was deactivated or deleted after the link was created.</summary>
    public async Task<bool> HasLeftAsync(StoredLink link) =>
        await FindAsync(link.Content, link.Account) is { } account
            ? account.DeactivatedAt >= link.Created
            : link.Account is not null;

    private async Task<StaffAccount?> FindAsync(LinkDefinition link, string? accountId) =>
        link switch
        {
            { Role: not MeetingRole.Agent } => null,
            { Email: { } email } => await accounts.FindByEmailAsync(email, CancellationToken.None),
            _ => accountId is null ? null : await accounts.FindAsync(accountId, CancellationToken.None),
        };
}
