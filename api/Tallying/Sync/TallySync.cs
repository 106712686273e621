using Microsoft.Extensions.Caching.Memory;

namespace Actors.Api.Tallying;

/// <summary>Runs a reader's sync request from HTTP or SignalR: stores its scans and lists new events.</summary>
internal sealed class TallySync(IGrainFactory grains, BarcodeResolver barcodeResolver, TimeProvider time) : IDisposable
{
    private const int MaxScansPerCall = 1_000;

    /// <summary>
    /// The maximum number of scans of the same certificate in one batch. Each of them waits for its own disk write, so
    /// a much larger number could exceed <see cref="s_syncTimeout"/>.
    /// </summary>
    private const int MaxScansPerCertificate = 100;

    /// <summary>
    /// The timeout for one batch of scans, including retries. It is shorter than the reader page's timeout, so that the
    /// page receives an error response before it gives up.
    /// </summary>
    private static readonly TimeSpan s_syncTimeout = TimeSpan.FromSeconds(10);

    private static readonly MemoryCacheEntryOptions s_authorizationCacheOptions = new()
    {
        AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(5),
        Size = 1,
    };

    private readonly MemoryCache _authorizedReaders = new(new MemoryCacheOptions { SizeLimit = 100_000 });

    public void Dispose() => _authorizedReaders.Dispose();

    /// <summary>Authorises a reader before its request body is read. Returns the error, or null on success.</summary>
    /// <remarks>
    /// Success is cached to save a grain call per scan. The reader grain checks the reader again.
    /// </remarks>
    public async ValueTask<Problem?> AuthorizeAsync(Guid readerId, CancellationToken cancellationToken)
    {
        if (_authorizedReaders.TryGetValue(readerId, out _))
        {
            return null;
        }

        var reader = await FindReaderAsync(readerId, cancellationToken);
        var problem = TallyProblems.FromStatus(ReaderRules.CheckCanRecordScans(reader, time.GetUtcNow()));
        if (problem is null)
        {
            _authorizedReaders.Set(readerId, true, s_authorizationCacheOptions);
        }

        return problem;
    }

    /// <summary>Runs a request that may contain barcodes.</summary>
    /// <param name="http">The client's request or connection, whose address is audited with unknown barcodes.</param>
    public Task<SyncOutcome> RunAsync(
        Guid readerId,
        SyncRequest request,
        HttpContext http,
        CancellationToken cancellationToken
    ) =>
        request.Barcodes is null
            ? RunAsync(readerId, request, cancellationToken)
            : RunWithBarcodesAsync(readerId, request, http, cancellationToken);

    /// <summary>Runs a request without barcodes.</summary>
    public async Task<SyncOutcome> RunAsync(Guid readerId, SyncRequest request, CancellationToken cancellationToken)
    {
        var reader = grains.GetReaderGrain(readerId);
        var results = ImmutableArray.CreateBuilder<ScanResult>(request.Scans.Length);
        var remaining = request.Scans;
        while (true)
        {
            // Send the scans to the grain in batches. Request the campaign's new events only with the last batch.
            var batch = GetNextBatch(remaining);
            remaining = remaining[batch.Length..];
            var list = remaining.IsEmpty ? request.ToEventQuery() : null;
            var command = new SyncScans(
                batch,
                request.ReaderNow,
                request.HasMoreScans || !remaining.IsEmpty,
                list,
                request.UnsentScanCount + remaining.Length,
                request.IsRelayed
            );
            var outcome = await SendBatchAsync(reader, command, cancellationToken);
            results.AddRange(outcome.Results);
            if (!remaining.IsEmpty && outcome.Status == ReaderStatus.Usable)
            {
                continue;
            }

            ThrowIfUnconfirmedForNumericCursor(request, results);
            return outcome with { Results = results.DrainToImmutable() };
        }
    }

    /// <summary>
    /// Returns the next batch from the start of the list: at most 1,000 scans, and at most 100 per certificate.
    /// </summary>
    internal static ImmutableArray<ScanReport> GetNextBatch(ImmutableArray<ScanReport> scans)
    {
        if (scans.Length <= MaxScansPerCertificate)
        {
            return scans;
        }

        var counts = new Dictionary<Guid, int>();
        var length = 0;
        foreach (var scan in scans.Take(MaxScansPerCall))
        {
            var count = counts.GetValueOrDefault(scan.CertificateId) + 1;
            if (count > MaxScansPerCertificate)
            {
                break;
            }

            counts[scan.CertificateId] = count;
            length++;
        }

        return scans[..length];
    }

    private async Task<SyncOutcome> RunWithBarcodesAsync(
        Guid readerId,
        SyncRequest request,
        HttpContext http,
        CancellationToken cancellationToken
    )
    {
        var reader = await FindReaderAsync(readerId, cancellationToken);
        var status = ReaderRules.CheckCanRecordScans(reader, time.GetUtcNow());
        if (status != ReaderStatus.Usable)
        {
            return new SyncOutcome(status, []);
        }

        var owners = await barcodeResolver.ResolveAllAsync(reader!, request.Barcodes!.Values, http, cancellationToken);
        var scans = new BarcodeScans(request, owners);
        var outcome = await RunAsync(readerId, scans.ToCertificateRequest(), cancellationToken);
        if (outcome.Status != ReaderStatus.Usable)
        {
            return outcome;
        }

        var results = scans.ToOriginalResults(outcome.Results);
        ThrowIfUnconfirmedForNumericCursor(request, results);
        return outcome with { Results = results };
    }

    private async Task<ReaderInfo?> FindReaderAsync(Guid readerId, CancellationToken cancellationToken)
    {
        var grain = grains.GetReaderGrain(readerId);
        return await Retry.ExecuteAsync(_ => grain.GetAsync(), s_syncTimeout, time, cancellationToken);
    }

    /// <remarks>Passerelle's page treats any successful response as confirmation that every scan was stored.</remarks>
    private static void ThrowIfUnconfirmedForNumericCursor(SyncRequest request, IEnumerable<ScanResult> results)
    {
        if (request.UsesNumericCursor && results.Any(static result => !result.IsConfirmed))
        {
            throw new DependencyUnavailableException("Not every scan could be stored.");
        }
    }

    /// <summary>
    /// Sends one batch of scans to the reader grain, and retries once if any scan is not confirmed as stored. That
    /// often happens just after a silo starts, when the first calls to certificate grains can time out.
    /// </summary>
    private async Task<SyncOutcome> SendBatchAsync(
        IReaderGrain reader,
        SyncScans command,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        var outcome = await SendAsync();
        var hasUnconfirmed = outcome.Results.Any(static result => !result.IsConfirmed);
        if (hasUnconfirmed && time.GetElapsedTime(started) < s_syncTimeout / 2)
        {
            return await SendAsync();
        }

        return outcome;

        Task<SyncOutcome> SendAsync() =>
            Retry.ExecuteAsync(
                _ => reader.SyncAsync(command),
                s_syncTimeout - time.GetElapsedTime(started),
                time,
                cancellationToken
            );
    }
}
