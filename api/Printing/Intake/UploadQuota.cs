namespace Actors.Api.Printing;

/// <summary>
/// Limits the number of stored files per member and per network address. <see cref="SpoolFile"/> limits the bytes.
/// A PIN without content counts only briefly, so that failed uploads or an impersonator cannot lock a member out.
/// </summary>
internal sealed class UploadQuota(StorageUsageStore kept, IOptions<PrintingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan s_reservationLifetime = TimeSpan.FromMinutes(15);

    /// <summary>Returns the network address to charge, or null for a client that uploads on behalf of users.</summary>
    public static string? GetAddress(HttpContext http) =>
        Caller.HasScope(http.User, Scopes.PrintFileSend)
            ? null
            : GuessLimiter.GetNetworkKey(http.Connection.RemoteIpAddress);

    /// <summary>Counts a new file against the quotas. Returns false if a quota would be exceeded.</summary>
    public async Task<bool> TryReserveAsync(string? address, Guid file, PrintOwner? owner)
    {
        var sum = await RecordAsync(address, file, file, owner, bytes: 0, time.GetUtcNow() + s_reservationLifetime);
        if (
            sum is not null
            && (sum.MemberFiles > options.Value.MemberFiles || sum.AddressFiles > options.Value.AddressFiles)
        )
        {
            await ReleaseAsync(file);
            return false;
        }

        return true;
    }

    /// <summary>Stops counting a file against the quotas.</summary>
    public ValueTask ReleaseAsync(Guid file) => kept.RemoveAsync(file, CancellationToken.None);

    /// <summary>
    /// Records a file and returns the new totals, or null if there is no member or address to charge.
    /// </summary>
    private async ValueTask<StorageUsage?> RecordAsync(
        string? address,
        Guid id,
        Guid file,
        PrintOwner? owner,
        long bytes,
        DateTimeOffset until
    ) =>
        owner is null && address is null
            ? null
            : await kept.RecordAsync(
                new StorageUsageEntry(id, file, owner?.Id, address, bytes, until),
                CancellationToken.None
            );
}
