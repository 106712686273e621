using Actors.Mail;

namespace Actors.Storage;

/// <summary>Recognises the addresses of deleted staff accounts, of which only a keyed hash is stored.</summary>
public sealed class FormerStaff(Tables tables, SecretStore secrets)
{
    public async Task<bool> ContainsAsync(string address, CancellationToken cancellationToken) =>
        await secrets.ReadAsync(SecretSetting.FormerStaffKey, cancellationToken) is { } key
        && await tables.FindAsync<int>(
            "SELECT 1 FROM former_staff WHERE address_hash = @hash",
            new { hash = Hash(key, address) },
            cancellationToken
        ) == 1;

    /// <summary>Returns what <see cref="StaffAccountDeleter"/> stores for an account with this address.</summary>
    internal async Task<string> HashAsync(string address, CancellationToken cancellationToken)
    {
        var key = await secrets.GetOrCreateAsync(
            SecretSetting.FormerStaffKey,
            static () => RandomNumberGenerator.GetBytes(32),
            cancellationToken
        );
        return Hash(key, address);
    }

    private static string Hash(byte[] key, string address) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(MailAddresses.GetKey(address))));
}
