namespace Actors.Permits.Tests.Rules;

/// <summary>Creates the account of a colleague who has left.</summary>
internal static class FormerColleague
{
    public static async Task AddAsync(IServiceProvider stores, string email, CancellationToken cancellationToken)
    {
        var accounts = stores.GetRequiredService<StaffAccountStore>();
        var account = new StaffAccount(
            StaffAccount.CreateId(),
            email,
            "Name",
            [new(PermitStaffMails.Role, [])],
            "stamp"
        )
        {
            PasswordHash = "hash",
        };
        var link = new StaffLink(Guid.NewGuid().ToByteArray(), DateTimeOffset.UnixEpoch);
        Assert.True(await accounts.TryInviteAsync(account, link, cancellationToken));
        Assert.True(await accounts.TryDeactivateAsync(account.Id, allowLastAdmin: true, cancellationToken));
    }
}
