namespace Actors.Api.Printing;

/// <summary>Creates the temporary files for uploads, and limits their total size in this API process.</summary>
internal sealed class UploadSpool(
    IFileStore store,
    StorageUsageStore kept,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    /// <summary>
    /// How long an unfinished upload counts against the quotas if its API process crashes. This must exceed the longest
    /// time that receiving and converting a file can take.
    /// </summary>
    private static readonly TimeSpan s_lifetime = TimeSpan.FromMinutes(30);

    /// <summary>
    /// The disk space for unfinished uploads. One IP address may use only a quarter of it, because small gzip requests
    /// can expand into large files.
    /// </summary>
    private readonly SharedBudget _budget = new(options.Value.SpoolBytes, options.Value.SpoolBytes / 4);

    /// <summary>Creates the temporary file for one upload. Quota is reserved only as the file is written.</summary>
    /// <param name="file">The id of the print file that the upload becomes.</param>
    /// <param name="address">The uploader's IP address, from <see cref="UploadQuota.GetAddress"/>.</param>
    public SpoolFile Create(Guid file, PrintOwner? owner, string? address, UploadOrigin origin)
    {
        var id = Guid.NewGuid();
        var quotaEntry = new StorageUsageEntry(
            id,
            file,
            owner?.Id,
            address,
            Bytes: 0,
            time.GetUtcNow() + s_lifetime,
            origin.Key
        );
        var path = Path.Combine(store.Spool, $"{id:N}.part");
        return new SpoolFile(path, quotaEntry, origin.Abort, this, kept, options.Value, time);
    }

    /// <exception cref="DependencyUnavailableException">The budget is used up. Retry later.</exception>
    public void Acquire(string? address, long bytes)
    {
        if (!_budget.TryAdd(address, bytes))
        {
            throw new DependencyUnavailableException(
                "Unfinished uploads have used up Print:SpoolBytes, or one address's share of it."
            );
        }
    }

    public void Release(string? address, long bytes) => _budget.TryAdd(address, -bytes);
}
