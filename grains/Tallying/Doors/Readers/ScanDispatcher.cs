namespace Actors.Tallying.Doors;

/// <summary>
/// Sends a batch of scans to their certificate grains. Different certificates are processed concurrently. Scans of the
/// same certificate are sent one at a time, oldest first, because a scan that arrives in order needs no read.
/// </summary>
/// <remarks>An instance serves one batch. It sends each scan once, because only the API retries.</remarks>
internal sealed partial class ScanDispatcher(
    IGrainFactory grains,
    ITallyLog tallyLog,
    TimeProvider time,
    TallyingOptions options,
    ILogger logger
)
{
    /// <summary>
    /// No scan is started after this many call timeouts. A slow machine then reports its progress before the deadline.
    /// </summary>
    private const int CallTimeoutsPerBatch = 3;

    private readonly long _startedAt = time.GetTimestamp();
    private HashSet<Guid>? _retryableCertificates;

    /// <summary>The response to each scan. Unconfirmed scans are omitted.</summary>
    public Dictionary<(Guid Event, Guid Certificate), ScanResponse> Responses { get; } = [];

    /// <summary>Returns whether another attempt could confirm the certificate's remaining scans.</summary>
    public bool CanRetry(Guid certificate) => _retryableCertificates?.Contains(certificate) is true;

    /// <summary>Sends the scans. At the deadline, it returns at once and leaves the rest unconfirmed.</summary>
    public Task DispatchAsync(List<ReceivedScan> scans, CancellationToken deadline) =>
        scans is [var only] ? TrySendAsync(only, deadline) : FanOutAsync(scans, deadline);

    private async Task FanOutAsync(List<ReceivedScan> scans, CancellationToken deadline)
    {
        Responses.EnsureCapacity(scans.Count);
        var certificates = new Queue<IEnumerable<ReceivedScan>>(
            scans
                .GroupBy(received => received.Certificate)
                .Select(group =>
                    group
                        .OrderBy(received => received.Scan.Time)
                        .ThenBy(received => received.Scan.Type)
                        .ThenBy(received => received.Scan.EventId)
                )
        );
        await Task.WhenAll(
            Enumerable
                .Range(0, Math.Min(FanOut.DefaultLimit, certificates.Count))
                .Select(_ => RunWorkerAsync(certificates, deadline))
        );
    }

    private async Task RunWorkerAsync(Queue<IEnumerable<ReceivedScan>> certificates, CancellationToken deadline)
    {
        while (certificates.TryDequeue(out var scans))
        {
            foreach (var received in scans)
            {
                if (!await TrySendAsync(received, deadline))
                {
                    // Skip this certificate's remaining scans, whose answers depend on this one.
                    break;
                }
            }
        }
    }

    private async Task<bool> TrySendAsync(ReceivedScan received, CancellationToken deadline)
    {
        var isOutOfTime = time.GetElapsedTime(_startedAt) >= options.CallTimeout * CallTimeoutsPerBatch;
        if (isOutOfTime || deadline.IsCancellationRequested)
        {
            AllowRetry(received);
            return false;
        }

        try
        {
            CampaignHint.Set(received.Certificate, received.Scan.Campaign);
            var deciding =
                received.Scan.Type == TallyEventType.Refused
                    ? AppendRefusedAsync(received)
                    : grains.GetCertificateGrain(received.Certificate).ScanAsync(received.Scan);
            if (await deciding.WaitAsync(options.CallTimeout, time, deadline) is not { } response)
            {
                // The campaign is closed, and its readers are ended within seconds.
                return false;
            }

            Responses[received.Key] = response;
            return true;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The scan may or may not be stored. Sending it again is safe, because event IDs are unique.
            LogUnconfirmed(exception, new MaskedUuid(received.Certificate), received.Scan.EventId);
            if (Retry.IsTransient(exception) || deadline.IsCancellationRequested)
            {
                AllowRetry(received);
            }

            return false;
        }
    }

    private void AllowRetry(ReceivedScan received)
    {
        _retryableCertificates ??= [];
        _retryableCertificates.Add(received.Certificate);
    }

    /// <summary>
    /// Writes a refused scan directly to the scan log. It bypasses the certificate grain, because the certificate may
    /// not exist.
    /// </summary>
    private async Task<ScanResponse?> AppendRefusedAsync(ReceivedScan received)
    {
        var row = new TallyRow(
            received.Certificate,
            SequenceNumber: null,
            received.Scan,
            ScanDecisions.None,
            State: null
        );
        var position = received.Scan.IsOverAllowance ? null : await tallyLog.AppendAsync(row);
        if (position is null)
        {
            // This can be a retry of a stored scan. The first attempt may have had another answer, for example if the
            // reader's direction was changed in between. An answer never changes, so return the original one.
            var original = await tallyLog.FindAsync(received.Scan.EventId);
            row = original is not null && original.Certificate == received.Certificate ? original : row;
        }

        return new ScanResponse(row.Decision, position, row.IsReturn, row.Scan);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Certificate {Certificate} did not decide event {EventId}. The scan will be sent again."
    )]
    private partial void LogUnconfirmed(Exception exception, MaskedUuid certificate, Guid eventId);
}
