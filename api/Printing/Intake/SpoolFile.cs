namespace Actors.Api.Printing;

/// <summary>The temporary file of one upload.</summary>
/// <remarks>
/// Bytes count against the storage quotas of the member and the IP address before they are written. The usage is stored
/// in the database, so the quotas apply across API processes.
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
    /// How long an upload that was replaced by a retry still counts against the quotas, unless its API process removes
    /// it sooner.
    /// </summary>
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(5);

    /// <summary>The extra bytes reserved with each quota update, to avoid a database write for every buffer.</summary>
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

    /// <summary>Records the file's final size against the quotas until <paramref name="expiry"/>.</summary>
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

    /// <summary>Marks the content as stored, so that it still counts against the quotas after disposal.</summary>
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

            // The quota may be held by an earlier attempt at this upload, whose broken connection can go unnoticed for
            // minutes. Expire such attempts and try again.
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
    /// Aborts this upload once a retry by the client has replaced it. Polls the database, because the retry may have
    /// reached another API process.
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
