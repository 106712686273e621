namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Recovers lost scans. It names the database's epoch, checks receipts, and selects the resent scans that
/// the log lacks.
/// </summary>
internal sealed partial class ScanRecovery(
    EpochStore epochs,
    RecoveryStore store,
    CertificateSecrets secrets,
    TimeProvider time,
    ILogger<ScanRecovery> logger
)
{
    /// <summary>A sync must still work while the database is unavailable, so it does not wait long for the check.</summary>
    private static readonly TimeSpan s_receiptTimeout = TimeSpan.FromSeconds(1);

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();

    /// <summary>The ID of the database's epoch, or null if this process has not read it yet.</summary>
    public Guid? CurrentEpoch => epochs.Current?.Id;

    /// <summary>Returns the secret that signs a campaign's receipts, or null if it is unavailable.</summary>
    public async ValueTask<CertificateSecret?> TryGetSecretAsync(string campaign, CancellationToken cancellationToken)
    {
        try
        {
            return await secrets.FindAsync(campaign).AsTask().WaitAsync(s_receiptTimeout, time, cancellationToken);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null;
        }
    }

    /// <summary>Starts an epoch if the log lacks the receipt's event. Returns whether the check was possible.</summary>
    public async Task<bool> TryCheckReceiptAsync(
        string campaign,
        LogReceipt receipt,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await CheckReceiptAsync(campaign, receipt, cancellationToken)
                .WaitAsync(s_receiptTimeout, time, cancellationToken);
            return true;
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return false;
        }
    }

    private async Task CheckReceiptAsync(string campaign, LogReceipt receipt, CancellationToken cancellationToken)
    {
        if (
            await IsLostAsync(receipt, cancellationToken)
            && await epochs.ReportMissingWriteAsync(receipt.ReceivedAt, cancellationToken)
        )
        {
            LogScanMissing(campaign, receipt.ReceivedAt);
        }
    }

    /// <remarks>
    /// No process survives the replacement of its database, so an event that is newer than this process needs no query.
    /// </remarks>
    private async Task<bool> IsLostAsync(LogReceipt receipt, CancellationToken cancellationToken) =>
        receipt.ReceivedAt < _startedAt
        && receipt.ReceivedAt > epochs.Current?.StartedAt
        && !await store.IsLoggedAsync(receipt.EventId, cancellationToken)
        && receipt.ReceivedAt > await store.GetOldestRecoverableTimeAsync(cancellationToken);

    /// <summary>
    /// Stores the scans that the log lacks. The others are answered from one query, so that a failover that lost
    /// nothing does not activate every certificate grain.
    /// </summary>
    /// <param name="send">Sends the missing scans to the reader grain.</param>
    public async Task<SyncOutcome> RecoverAsync(
        Guid readerId,
        SyncRequest request,
        Func<SyncRequest, Task<SyncOutcome>> send,
        CancellationToken cancellationToken
    )
    {
        // The client may have learnt of the epoch from another process, before this one has polled it.
        var epoch = await epochs.RefreshAsync(cancellationToken);
        var oldest = await store.GetOldestRecoverableTimeAsync(cancellationToken);
        var ids = request.Scans.Select(scan => scan.EventId);
        var logged = await store.FindSummariesAsync(readerId, ids, cancellationToken);
        var scans = request.Scans.ToLookup(scan => !logged.ContainsKey(scan.EventId) && scan.ReaderTime > oldest);
        var missing = scans[true].Select(scan => scan with { Resent = true });

        // Like relayed scans, these have times by the API's clock, and say nothing about the phone's unsent scans.
        var outcome = await send(
            request with
            {
                Scans = [.. missing],
                ReaderNow = null,
                UnsentScanCount = null,
                IsRelayed = true,
            }
        );
        if (outcome.Status != ReaderStatus.Usable)
        {
            return outcome;
        }

        var recovered = outcome.Results.Count(result => result.IsConfirmed);
        var isComplete = !request.HasMoreScans && recovered == outcome.Results.Length;
        if (recovered > 0 || isComplete)
        {
            await store.AddProgressAsync(readerId, epoch.Id, recovered, isComplete, cancellationToken);
        }

        var skipped = scans[false]
            .Select(scan => new ScanResult(
                scan.EventId,
                logged.GetValueOrDefault(scan.EventId, ScanSummary.CreateRejected(scan.Type)),
                First: null
            ));
        return outcome with { Results = [.. outcome.Results, .. skipped] };
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The database began a new epoch, because it lacks a scan of campaign {Campaign} from {ReceivedAt:u}. "
            + "It was probably replaced by an older copy. Scanners send their recent scans again."
    )]
    private partial void LogScanMissing(string campaign, DateTimeOffset receivedAt);
}
