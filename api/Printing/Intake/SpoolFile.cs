namespace Actors.Api.Printing;

/// <summary>The temporary file of one upload.</summary>
/// <remarks>
/// Before each write, space is reserved in the storage quotas per member and per IP address. The reservations are in
/// the database, so all API processes share them.
/// </remarks>
internal sealed class SpoolFile(
    string path,
    StorageUsageEntry quotaEntry,
    Action abort,
    UploadSpool spool,
    StorageUsageStore usageStore,
    PrintingOptions options,
    TimeProvider time
) : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// When a client retries an upload, the earlier attempt's storage reservation expires after this time.
    /// </summary>
    private static readonly TimeSpan s_earlierAttemptGracePeriod = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How many bytes to reserve beyond what a write needs, so that most writes need no database update.
    /// </summary>
    private readonly long _headroomBytes = Math.Min(1 << 20, Math.Min(options.MemberBytes, options.AddressBytes) / 16);
    private readonly CancellationTokenSource _stopWatching = new();
    private Task? _retryWatchTask;
    private long _peakLength;
    private long _reservedBytes;
    private bool _hasQuotaEntry;
    private bool _isStored;

    public string Path => path;

    private bool IsSubjectToQuota => quotaEntry.Member is not null || quotaEntry.Address is not null;

    /// <summary>Opens or creates the file.</summary>
    /// <remarks>Writes throw <see cref="ProblemException"/> when a quota is exceeded.</remarks>
    public Stream Open() => new QuotaEnforcingStream(this);

    /// <summary>Rewrites a text file as UTF-8. Returns false if the file is not text.</summary>
    public async Task<bool> TryConvertToUtf8Async(CancellationToken cancellationToken)
    {
        using var original = new MemoryStream(await File.ReadAllBytesAsync(path, cancellationToken));
        if (TextFile.Open(original, declared: null) is not { } text)
        {
            return false;
        }

        using var utf8 = new MemoryStream();
        await using var decoded = text.ReadAsUtf8();
        await decoded.CopyToAsync(utf8, cancellationToken);
        var bytes = utf8.GetBuffer().AsMemory(0, (int)utf8.Length);
        if (bytes.Span.Contains((byte)0))
        {
            return false;
        }

        await using var file = Open();
        file.SetLength(0);
        await file.WriteAsync(bytes, cancellationToken);
        return true;
    }

    /// <summary>Reserves space for what a worker process has written to the file.</summary>
    /// <exception cref="ProblemException">A quota is exceeded.</exception>
    public Task ReserveCurrentSizeAsync(CancellationToken cancellationToken) =>
        ReserveSpaceAsync(new FileInfo(path).Length, cancellationToken);

    /// <summary>Counts the file's final size against the storage quotas until <paramref name="expiry"/>.</summary>
    public async Task RecordFinalSizeAsync(DateTimeOffset expiry)
    {
        await StopWatchingForRetryAsync();
        if (IsSubjectToQuota)
        {
            _hasQuotaEntry = true;
            var final = quotaEntry with { Bytes = new FileInfo(path).Length, Until = expiry, UploadKey = null };
            await usageStore.RecordAndGetTotalsAsync(final, CancellationToken.None);
        }
    }

    /// <summary>
    /// Marks the upload as successful, so that disposing of this object does not free its storage quota.
    /// </summary>
    public void MarkStored() => _isStored = true;

    public async ValueTask DisposeAsync()
    {
        await StopWatchingForRetryAsync();
        _stopWatching.Dispose();
        spool.ReleaseDiskSpace(quotaEntry.Address, _peakLength);
        File.Delete(path);
        if (_hasQuotaEntry && !_isStored)
        {
            await usageStore.RemoveAsync(quotaEntry.Id, CancellationToken.None);
        }
    }

    private async Task ReserveSpaceAsync(long length, CancellationToken cancellationToken)
    {
        if (IsSubjectToQuota && length > _reservedBytes)
        {
            await ReserveQuotaAsync(length, cancellationToken);
        }

        if (length > _peakLength)
        {
            spool.ReserveDiskSpace(quotaEntry.Address, length - _peakLength);
            _peakLength = length;
        }
    }

    private async Task ReserveQuotaAsync(long length, CancellationToken cancellationToken)
    {
        var hasEarlierAttempts = true;
        while (!await TryReserveQuotaAsync(length))
        {
            if (!hasEarlierAttempts)
            {
                throw new ProblemException(PrintProblems.StorageQuotaExceeded);
            }

            // An earlier attempt at this upload may still have space reserved, because a broken connection can go
            // unnoticed for minutes. Make its reservation expire soon, and try again.
            hasEarlierAttempts = await usageStore.ExpireEarlierAttemptsAsync(
                quotaEntry,
                s_earlierAttemptGracePeriod,
                cancellationToken
            );
            if (hasEarlierAttempts)
            {
                await Task.Delay(s_pollInterval / 2, time, cancellationToken);
            }
        }
    }

    private async Task<bool> TryReserveQuotaAsync(long length)
    {
        var requested = length + _headroomBytes;
        _hasQuotaEntry = true;
        var sum = await usageStore.RecordAndGetTotalsAsync(
            quotaEntry with
            {
                Bytes = requested,
            },
            CancellationToken.None
        );
        _retryWatchTask ??= AbortWhenClientRetriesAsync(_stopWatching.Token);
        var excess = Math.Max(sum.MemberBytes - options.MemberBytes, sum.AddressBytes - options.AddressBytes);
        _reservedBytes = requested - Math.Max(excess, 0);
        return _reservedBytes >= length;
    }

    /// <summary>
    /// Aborts this upload if the client starts the same upload again. Polls the database, because the new attempt may
    /// have gone to another API process.
    /// </summary>
    private async Task AbortWhenClientRetriesAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(s_pollInterval, time, cancellationToken);
            try
            {
                if (!await usageStore.IsReservationActiveAsync(quotaEntry, cancellationToken))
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

    private async Task StopWatchingForRetryAsync()
    {
        await _stopWatching.CancelAsync();
        if (_retryWatchTask is not null)
        {
            await _retryWatchTask.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private sealed class QuotaEnforcingStream(SpoolFile file)
        : FileStream(file.Path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, bufferSize: 0)
    {
        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await file.ReserveSpaceAsync(Position + buffer.Length, cancellationToken);
            await base.WriteAsync(buffer, cancellationToken);
        }
    }
}
