using Actors.Api.Operations;
using Microsoft.Extensions.Caching.Memory;

namespace Actors.Api.Tallying.Doors;

/// <summary>Runs a reader's sync request from HTTP or SignalR: stores its scans and lists new events.</summary>
internal sealed class TallySync(
    IGrainFactory grains,
    ScanRouter router,
    BarcodeResolver barcodeResolver,
    ScanRecovery recovery,
    RequestFailures failures,
    DeviceClocks deviceClocks,
    IOptions<TallyingOptions> options,
    TimeProvider time
) : IDisposable
{
    /// <summary>
    /// The name under which <see cref="RequestFailures"/> counts scans. Unconfirmed ones have status 200.
    /// </summary>
    public const string ScansOperation = "scans";

    private const int MaxScansPerCall = 1_000;

    /// <summary>
    /// The maximum number of scans of the same certificate in one batch. Each of them waits for its own disk write, so
    /// a much larger number could exceed <see cref="UploadTimeout"/>.
    /// </summary>
    private const int MaxScansPerCertificate = 100;

    /// <summary>A larger batch is a backlog, even if it contains a question.</summary>
    private const int MaxScansOfWaitingDoor = 10;

    private static readonly MemoryCacheEntryOptions s_authorizationCacheOptions = new()
    {
        AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(5),
        Size = 1,
    };

    /// <summary>The campaign of each reader that was recently allowed to record scans.</summary>
    private readonly MemoryCache _authorizedReaders = new(
        new MemoryCacheOptions { SizeLimit = 100_000, Clock = SteadyClock.Instance }
    );

    /// <summary>The deadline while an attendee waits: one attempt and time to retry. By default, under 3 seconds.</summary>
    private TimeSpan DoorTimeout => options.Value.CallTimeout + TimeSpan.FromSeconds(1.25);

    /// <summary>The deadline of any other batch. By default, it is shorter than the reader page's 15 seconds.</summary>
    private TimeSpan UploadTimeout => options.Value.CallTimeout * 7;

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
        return TallyProblems.FromStatus(ReaderRules.CheckCanRecordScans(reader, time.GetUtcNow()));
    }

    /// <summary>Runs a reader's own request.</summary>
    /// <param name="http">The client's request or connection, whose address is audited with unknown barcodes.</param>
    /// <param name="alreadyWaited">The time that <see cref="AuthorizeAsync"/> took, which counts for the deadline.</param>
    public async Task<SyncReply> RunAsync(
        Guid readerId,
        SyncRequest request,
        HttpContext http,
        TimeSpan alreadyWaited,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp() - (long)(alreadyWaited.TotalSeconds * time.TimestampFrequency);
        var arrivedAt = time.GetUtcNow();
        var (receipt, secret) = await ReadReceiptAsync(readerId, request, cancellationToken);
        if (receipt is not null)
        {
            request = request with { Device = receipt.Device, DeviceSyncedAt = receipt.SyncedAt };
        }

        // Read the epoch before the scans are stored. The client must not take them for safe in a later epoch.
        var epoch = recovery.CurrentEpoch;
        var outcome = request switch
        {
            { IsResent: true } => await RecoverAsync(readerId, request, cancellationToken),
            { Barcodes: null } => await SendAsync(readerId, request, startedAt, cancellationToken),
            _ => await SendWithBarcodesAsync(readerId, request, http, startedAt, cancellationToken),
        };
        if (outcome.Status == ReaderStatus.Usable)
        {
            ReportHealth(readerId, request, outcome);
        }

        ThrowIfIncomplete(request, outcome.Results);
        return new SyncReply(
            outcome,
            epoch,
            secret is null ? null : LogReceipt.Renew(receipt, request, outcome, arrivedAt).Format(secret, readerId)
        );
    }

    /// <summary>Stores scans on a reader's behalf. They must have no barcodes.</summary>
    public Task<SyncOutcome> RelayAsync(Guid readerId, SyncRequest request, CancellationToken cancellationToken) =>
        SendAsync(readerId, request, time.GetTimestamp(), cancellationToken);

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

    /// <summary>Returns the request's valid receipt, and the secret for the next one if one is to be issued.</summary>
    private async ValueTask<(LogReceipt? Receipt, CertificateSecret? Secret)> ReadReceiptAsync(
        Guid readerId,
        SyncRequest request,
        CancellationToken cancellationToken
    )
    {
        if (request.Receipt is not { } text || await FindCampaignAsync(readerId, cancellationToken) is not { } campaign)
        {
            return default;
        }

        if (await recovery.TryGetSecretAsync(campaign, cancellationToken) is not { } secret)
        {
            // Without its receipt, a backlog could be stored with wrong times. Unlike a door, it can wait.
            var isBacklog = text.Length > 0 && !request.Scans.IsEmpty && !IsDoorWaiting(request);
            return isBacklog ? throw new DependencyUnavailableException("The receipt could not be read.") : default;
        }

        // A receipt that could not be checked must not be replaced, because it may be the only evidence of a loss.
        var receipt = LogReceipt.Parse(text, secret, readerId);
        var mayReplace = receipt is null || await recovery.TryCheckReceiptAsync(campaign, receipt, cancellationToken);
        return (receipt, mayReplace ? secret : null);
    }

    private void ReportHealth(Guid readerId, SyncRequest request, SyncOutcome outcome)
    {
        if (!outcome.Results.IsEmpty)
        {
            // A backlog that is stored in part is making progress.
            failures.Record(ScansOperation, hasFailed: !outcome.Results.Any(static result => result.IsConfirmed));
        }

        if (request is { IsRelayed: false, ReaderNow: { } readerNow })
        {
            deviceClocks.Report(readerId, readerNow);
        }
    }

    private static bool IsDoorWaiting(SyncRequest request) =>
        request is { IsRelayed: false, Scans.Length: <= MaxScansOfWaitingDoor }
        && request.Scans.Any(static scan => scan is { Answer: ScanAnswer.Ask } or { Answer: null, Offline: false });

    /// <summary>Sends the scans in batches, and requests the campaign's new events with the last one.</summary>
    /// <param name="startedAt">The timestamp from which a waiting door's deadline counts.</param>
    private async Task<SyncOutcome> SendAsync(
        Guid readerId,
        SyncRequest request,
        long startedAt,
        CancellationToken cancellationToken
    )
    {
        var isDoorWaiting = IsDoorWaiting(request);
        var timeout = isDoorWaiting ? DoorTimeout - time.GetElapsedTime(startedAt) : UploadTimeout;
        ImmutableArray<ScanResult> results = [];
        var remaining = request.Scans;
        while (true)
        {
            var scans = GetNextBatch(remaining);
            remaining = remaining[scans.Length..];
            var command = new SyncScans(
                scans,
                request.ReaderNow,
                request.HasMoreScans || !remaining.IsEmpty,
                remaining.IsEmpty ? request.ToEventQuery() : null,
                request.UnsentScanCount + remaining.Length,
                request.IsRelayed,
                request.Device,
                request.DeviceSyncedAt
            );
            var batch = new ScanBatch((part, deadline) => router.SyncAsync(readerId, part, deadline), command, time);
            var outcome =
                request.Dialect.NeedsAllScansConfirmed && !isDoorWaiting
                    ? await batch.SendWhileProgressingAsync(timeout, cancellationToken)
                    : await batch.SendAsync(timeout);
            results = results.AddRange(outcome.Results);
            if (remaining.IsEmpty || outcome.Status != ReaderStatus.Usable)
            {
                return outcome with { Results = results };
            }

            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private Task<SyncOutcome> RecoverAsync(Guid readerId, SyncRequest request, CancellationToken cancellationToken) =>
        recovery.RecoverAsync(
            readerId,
            request,
            missing => RelayAsync(readerId, missing, cancellationToken),
            cancellationToken
        );

    private async Task<SyncOutcome> SendWithBarcodesAsync(
        Guid readerId,
        SyncRequest request,
        HttpContext http,
        long startedAt,
        CancellationToken cancellationToken
    )
    {
        var reader = await FindReaderAsync(readerId, cancellationToken);
        var status = ReaderRules.CheckCanRecordScans(reader, time.GetUtcNow());
        if (status != ReaderStatus.Usable)
        {
            return new SyncOutcome(status, []);
        }

        // Known tickets in the same request must not wait for a shop.
        var barcodes = request.Barcodes!;
        var mayWait = IsDoorWaiting(request) && barcodes.Count == request.Scans.Length;
        var owners = await barcodeResolver.ResolveAllAsync(reader!, barcodes.Values, mayWait, http, cancellationToken);
        var scans = new BarcodeScans(request, owners);
        var outcome = await SendAsync(readerId, scans.ToCertificateRequest(), startedAt, cancellationToken);
        if (outcome.Status != ReaderStatus.Usable)
        {
            return outcome;
        }

        return outcome with
        {
            Results = scans.ToOriginalResults(outcome.Results),
        };
    }

    private async ValueTask<string?> FindCampaignAsync(Guid readerId, CancellationToken cancellationToken) =>
        _authorizedReaders.Get<string>(readerId) ?? (await FindReaderAsync(readerId, cancellationToken))?.Campaign;

    private async Task<ReaderInfo?> FindReaderAsync(Guid readerId, CancellationToken cancellationToken)
    {
        var grain = grains.GetReaderGrain(readerId);
        var reader = await Retry.ExecuteAsync(_ => grain.GetAsync(), DoorTimeout, time, cancellationToken);
        if (ReaderRules.CheckCanRecordScans(reader, time.GetUtcNow()) == ReaderStatus.Usable)
        {
            _authorizedReaders.Set(readerId, reader!.Campaign, s_authorizationCacheOptions);
        }

        return reader;
    }

    private static void ThrowIfIncomplete(SyncRequest request, ImmutableArray<ScanResult> results)
    {
        if (request.Dialect.NeedsAllScansConfirmed && results.Any(static result => !result.IsConfirmed))
        {
            throw new DependencyUnavailableException("Not every scan could be stored.");
        }
    }
}
