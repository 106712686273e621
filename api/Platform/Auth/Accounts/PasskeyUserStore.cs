using Microsoft.AspNetCore.Identity;

namespace Actors.Api.Auth;

/// <summary>Lets Identity's passkey handler read accounts and passkeys.</summary>
/// <remarks>
/// It is read-only. Identity saves a user as it was read earlier, which would undo a concurrent lockout, reset or
/// removal. All writes therefore use the conditional commands of the stores.
/// </remarks>
internal sealed class PasskeyUserStore(StaffAccountStore accounts, PasskeyStore passkeys)
    : IUserPasskeyStore<StaffAccount>
{
    public async Task<StaffAccount?> FindByIdAsync(string userId, CancellationToken cancellationToken) =>
        await accounts.FindAsync(userId, cancellationToken);

    public async Task<StaffAccount?> FindByNameAsync(string normalizedUserName, CancellationToken cancellationToken) =>
        await accounts.FindByEmailAsync(normalizedUserName, cancellationToken);

    public async Task<StaffAccount?> FindByPasskeyIdAsync(byte[] credentialId, CancellationToken cancellationToken) =>
        await passkeys.FindAsync(PasskeyStore.GetId(credentialId), cancellationToken) is { } passkey
            ? await accounts.FindAsync(passkey.AccountId, cancellationToken)
            : null;

    public async Task<UserPasskeyInfo?> FindPasskeyAsync(
        StaffAccount user,
        byte[] credentialId,
        CancellationToken cancellationToken
    )
    {
        var passkey = await passkeys.FindAsync(PasskeyStore.GetId(credentialId), cancellationToken);
        return passkey is not null && passkey.AccountId == user.Id ? ReadCredential(passkey) : null;
    }

    public async Task<IList<UserPasskeyInfo>> GetPasskeysAsync(StaffAccount user, CancellationToken cancellationToken)
    {
        var stored = await passkeys.ListAsync(user.Id, cancellationToken);
        return [.. stored.Select(ReadCredential)];
    }

    public Task<string> GetUserIdAsync(StaffAccount user, CancellationToken cancellationToken) =>
        Task.FromResult(user.Id);

    public Task<string?> GetUserNameAsync(StaffAccount user, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(user.Email);

    public Task<string?> GetNormalizedUserNameAsync(StaffAccount user, CancellationToken cancellationToken) =>
        GetUserNameAsync(user, cancellationToken);

    public Task<IdentityResult> CreateAsync(StaffAccount user, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IdentityResult> UpdateAsync(StaffAccount user, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IdentityResult> DeleteAsync(StaffAccount user, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task SetUserNameAsync(StaffAccount user, string? userName, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task SetNormalizedUserNameAsync(
        StaffAccount user,
        string? normalizedName,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public Task AddOrUpdatePasskeyAsync(
        StaffAccount user,
        UserPasskeyInfo passkey,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public Task RemovePasskeyAsync(StaffAccount user, byte[] credentialId, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public void Dispose()
    {
        // The stores are singletons, and outlive this adapter.
    }

    private static UserPasskeyInfo ReadCredential(StaffPasskey passkey) =>
        JsonSerializer.Deserialize<UserPasskeyInfo>(passkey.Credential)!;
}
