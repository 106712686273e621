namespace Actors.Api.Printing;

/// <summary>The folder of unfinished uploads, and the disk budget that they share in this process.</summary>
internal sealed class UploadSpool(
    IFileStore store,
    StorageUsageStore kept,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    /// <summary>Longer than receiving and converting may take. After a crash, an upload counts for this long.</summary>
    private static readonly TimeSpan s_lifetime = TimeSpan.FromMinutes(30);

    /// <summary>
    /// One network address may use a quarter of the budget, because a small gzip body can fill a file.
    /// </summary>
    private readonly SharedBudget _budget = new(options.Value.SpoolBytes, options.Value.SpoolBytes / 4);

    /// <summary>Creates the file for one upload. It reserves nothing until it is written to.</summary>
    /// <param name="file">The id of the print file that the upload becomes.</param>
    /// <param name="address">See <see cref="UploadQuota.GetAddress"/>.</param>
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

    /// <exception cref="IOException">The budget is used up. The request may be retried.</exception>
    public void Acquire(string? address, long bytes)
    {
        if (!_budget.TryAdd(address, bytes))
        {
            throw new IOException("Unfinished uploads have used up Print:SpoolBytes, or one address's share of it.");
        }
    }

    public void Release(string? address, long bytes) => _budget.TryAdd(address, -bytes);
}
