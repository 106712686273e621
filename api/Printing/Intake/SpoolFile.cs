namespace Actors.Api.Printing;

/// <summary>The temporary file of one upload.</summary>
/// <remarks>
/// Before each write, space is reserved in the storage quotas of the member and the IP address. The reservations are in
/// the database, so all API processes share them.
/// </remarks>
internal sealed class SpoolFile(
    string path,
    StorageUsageEntry quotaEntry,
    Action abort,
    UploadSpool spool,
    StorageUsageStore kept,
    PrintingOptions options,
    TimeProvider time
) : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// When a client retries an upload, the earlier attempt's storage reservation expires after this time.
    /// </summary>
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How many bytes to reserve beyond what a write needs, so that most writes need no database update.
    /// </summary>
    private readonly long _headroom = Math.Min(1 << 20, Math.Min(options.MemberBytes, options.AddressBytes) / 16);
    private readonly CancellationTokenSource _stopWatching = new();
    private Task? _watching;
    private long _peakLength;
    private long _reserved;
    private bool _hasQuotaEntry;
    private bool _isStored;

    public string Path => path;

    private bool HasQuota => quotaEntry.Member is not null || quotaEntry.Address is not null;

    /// <summary>Opens or creates the file.</summary>
    /// <remarks>Writes throw <see cref="ProblemException"/> when a quota is exceeded.</remarks>
    public Stream Open() => new CountedStream(this);

    /// <summary>
    /// Counts the file's final size against the storage quotas. The size stops counting at <paramref name="expiry"/>.
    /// </summary>
    public async Task CountUntilAsync(DateTimeOffset expiry)
    {
        await StopWatchingAsync();
        if (HasQuota)
        {
            _hasQuotaEntry = true;
            var final = quotaEntry with { Bytes = new FileInfo(path).Length, Until = expiry, UploadKey = null };
            await kept.RecordAsync(final, CancellationToken.None);
        }
    }

    /// <summary>
    /// Marks the upload as successful, so that disposing of this object does not free its storage quota.
    /// </summary>
    public void MarkStored() => _isStored = true;

    public async ValueTask DisposeAsync()
    {
        await StopWatchingAsync();
        _stopWatching.Dispose();
        spool.Release(quotaEntry.Address, _peakLength);
        File.Delete(path);
        if (_hasQuotaEntry && !_isStored)
        {
            await kept.RemoveAsync(quotaEntry.Id, CancellationToken.None);
        }
    }

    private async Task GrowAsync(long length, CancellationToken cancellationToken)
    {
        if (HasQuota && length > _reserved)
        {
            await ReserveAsync(length, cancellationToken);
        }

        if (length > _peakLength)
        {
            spool.Acquire(quotaEntry.Address, length - _peakLength);
            _peakLength = length;
        }
    }

    private async Task ReserveAsync(long length, CancellationToken cancellationToken)
    {
        var hasEarlierAttempts = true;
        while (!await TryReserveAsync(length))
        {
            if (!hasEarlierAttempts)
            {
                throw new ProblemException(PrintProblems.StorageQuotaExceeded);
            }

            // An earlier attempt at this upload may still have space reserved, because a broken connection can go
            // unnoticed for minutes. Make its reservation expire soon, and try again.
            hasEarlierAttempts = await kept.SupersedeAsync(quotaEntry, s_grace, cancellationToken);
            if (hasEarlierAttempts)
            {
                await Task.Delay(s_pollInterval / 2, time, cancellationToken);
            }
        }
    }

    private async Task<bool> TryReserveAsync(long length)
    {
        var requested = length + _headroom;
        _hasQuotaEntry = true;
        var sum = await kept.RecordAsync(quotaEntry with { Bytes = requested }, CancellationToken.None);
        _watching ??= AbortWhenSupersededAsync(_stopWatching.Token);
        var excess = Math.Max(sum.MemberBytes - options.MemberBytes, sum.AddressBytes - options.AddressBytes);
        _reserved = requested - Math.Max(excess, 0);
        return _reserved >= length;
    }

    /// <summary>
    /// Aborts this upload if the client starts the same upload again. Polls the database, because the new attempt may
    /// have gone to another API process.
    /// </summary>
    private async Task AbortWhenSupersededAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(s_pollInterval, time, cancellationToken);
            try
            {
                if (!await kept.IsCurrentAsync(quotaEntry, cancellationToken))
                {
                    abort();
                    return;
                }
            }
            catch (DependencyUnavailableException)
            {
                // The database is unavailable. The next poll retries.
            }
        }
    }

    private async Task StopWatchingAsync()
    {
        await _stopWatching.CancelAsync();
        if (_watching is not null)
        {
            await _watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private sealed class CountedStream(SpoolFile file)
        : FileStream(file.Path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, bufferSize: 0)
    {
        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await file.GrowAsync(Position + buffer.Length, cancellationToken);
            await base.WriteAsync(buffer, cancellationToken);
        }
    }
}
