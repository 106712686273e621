namespace Actors.Api.Printing;

/// <summary>Creates the temporary files for uploads, and limits their total size in this API process.</summary>
internal sealed class UploadSpool(
    IFileStore store,
    StorageUsageStore usageStore,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    /// <summary>
    /// How long an unfinished upload's storage reservation lasts, in case its API process crashes. It must be longer
    /// than receiving and converting a file can take.
    /// </summary>
    private static readonly TimeSpan s_reservationLifetime = TimeSpan.FromMinutes(30);

    /// <summary>
    /// Limits the disk space that unfinished uploads use. One IPv4 address or IPv6 /48 may use only a quarter of it,
    /// because a small gzip request can expand into a large file.
    /// </summary>
    private readonly SharedBudget _budget = new(options.Value.SpoolBytes, options.Value.SpoolBytes / 4);

    /// <summary>Creates the temporary file for one upload. Quota is reserved only as the file is written.</summary>
    /// <param name="file">The ID of the print file whose content is being uploaded.</param>
    /// <param name="address">The uploader's IP address, from <see cref="FileCountQuota.GetQuotaIpAddress"/>.</param>
    public SpoolFile Create(Guid file, PrintOwner? owner, string? address, UploadAttempt attempt)
    {
        var id = Guid.NewGuid();
        var quotaEntry = new StorageUsageEntry(
            id,
            file,
            owner?.Id,
            address,
            Bytes: 0,
            time.GetUtcNow() + s_reservationLifetime,
            attempt.UploadKey
        );
        var path = Path.Combine(store.SpoolFolder, $"{id:N}.part");
        return new SpoolFile(path, quotaEntry, attempt.Abort, this, usageStore, options.Value, time);
    }

    /// <exception cref="DependencyUnavailableException">
    /// Unfinished uploads have used up their disk space. Retry later.
    /// </exception>
    public void ReserveDiskSpace(string? address, long bytes)
    {
        if (!_budget.TryAdd(address, bytes))
        {
            throw new DependencyUnavailableException(
                "Unfinished uploads have used up Print:SpoolBytes, or one address's share of it."
            );
        }
    }

    public void ReleaseDiskSpace(string? address, long bytes) => _budget.TryAdd(address, -bytes);
}
