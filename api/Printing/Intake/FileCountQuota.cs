namespace Actors.Api.Printing;

/// <summary>
/// Limits the number of stored files per member and per IP address. Their total size is limited by
/// <see cref="SpoolFile"/>.
/// </summary>
/// <remarks>
/// A file that is registered but never uploaded counts for only 15 minutes. Otherwise failed uploads or an impersonator
/// could use up a member's quota.
/// </remarks>
internal sealed class FileCountQuota(
    StorageUsageStore usageStore,
    AttemptCounter counter,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    private const string NewFilesCounter = "print-files";

    /// <summary>
    /// How many times over a sender can fill its quota in ten minutes. A deleted file frees the quota, but its PIN keeps
    /// a row until it expires.
    /// </summary>
    private const int MaxTurnover = 2;

    private static readonly TimeSpan s_reservationLifetime = TimeSpan.FromMinutes(15);

    /// <summary>
    /// Returns the IP address to which an upload's storage is charged. Returns null if the caller has the
    /// print.file.send scope, which exempts it from the quota per IP address.
    /// </summary>
    public static string? GetQuotaIpAddress(HttpContext http) =>
        Caller.HasScope(http.User, PrintScopes.FileSend)
            ? null
            : ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);

    /// <summary>Counts a new file against the quotas. Returns false if a quota would be exceeded.</summary>
    public async Task<bool> TryReserveAsync(string? address, Guid file, PrintOwner? owner)
    {
        // Each member is counted separately in each network, so that a flood locks no other sender out.
        var sender = address is null ? null : $"{address} {owner?.Id}";
        if (sender is not null && await HasSentTooManyAsync(sender, owner))
        {
            return false;
        }

        var sum = await RecordAsync(address, file, file, owner, bytes: 0, time.GetUtcNow() + s_reservationLifetime);
        if (
            sum is not null
            && (sum.MemberFiles > options.Value.MemberFiles || sum.AddressFiles > options.Value.AddressFiles)
        )
        {
            await ReleaseAsync(file);
            return false;
        }

        if (sender is not null)
        {
            await counter.AddAsync(NewFilesCounter, sender, CancellationToken.None);
        }

        return true;
    }

    /// <summary>Stops counting a file against the quotas.</summary>
    public ValueTask ReleaseAsync(Guid file) => usageStore.RemoveAsync(file, CancellationToken.None);

    private async Task<bool> HasSentTooManyAsync(string sender, PrintOwner? owner)
    {
        var quota = owner is null ? options.Value.AddressFiles : options.Value.MemberFiles;
        var recent = await counter.GetCountAsync(NewFilesCounter, sender, CancellationToken.None);
        return Math.Ceiling(recent.EstimatedCount) >= MaxTurnover * quota;
    }

    /// <summary>
    /// Records a file's storage usage and returns the new totals. Returns null if there is neither an owner nor an IP
    /// address.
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
            : await usageStore.RecordAndGetTotalsAsync(
                new StorageUsageEntry(id, file, owner?.Id, address, bytes, until),
                CancellationToken.None
            );
}
