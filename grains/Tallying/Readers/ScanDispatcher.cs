namespace Actors.Tallying;

/// <summary>
/// Sends a batch of scans to their certificate grains. Different certificates are processed concurrently. Scans of the
/// same certificate are sent one at a time, oldest first, because a scan that arrives in order needs no read.
/// </summary>
internal sealed partial class ScanDispatcher(
    IGrainFactory grains,
    ITallyLog tallyLog,
    TimeProvider time,
    TallyingOptions options,
    ILogger logger
)
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Sends the scans and returns the response to each one. Scans that failed or timed out are omitted.
    /// </summary>
    public async Task<Dictionary<(Guid Event, Guid Certificate), ScanResponse>> DispatchAsync(
        IReadOnlyList<ReceivedScan> scans
    )
    {
        var responses = new Dictionary<(Guid Event, Guid Certificate), ScanResponse>(scans.Count);
        if (scans is [var only])
        {
            if (await DispatchAsync(only) is { } response)
            {
                responses[only.Key] = response;
            }

            return responses;
        }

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
                .Select(_ => RunWorkerAsync(certificates, responses))
        );
        return responses;
    }

    private async Task RunWorkerAsync(
        Queue<IEnumerable<ReceivedScan>> certificates,
        Dictionary<(Guid Event, Guid Certificate), ScanResponse> responses
    )
    {
        while (certificates.TryDequeue(out var scans))
        {
            foreach (var received in scans)
            {
                if (await DispatchAsync(received) is not { } response)
                {
                    // Skip this certificate's remaining scans, which would probably time out too.
                    break;
                }

                responses[received.Key] = response;
            }
        }
    }

    private async Task<ScanResponse?> DispatchAsync(ReceivedScan received)
    {
        var startedAt = time.GetTimestamp();
        while (true)
        {
            try
            {
                var deciding =
                    received.Scan.Type == TallyEventType.Refused
                        ? AppendRefusedAsync(received)
                        : grains.GetCertificateGrain(received.Certificate).ScanAsync(received.Scan);
                return await deciding.WaitAsync(options.CallTimeout - time.GetElapsedTime(startedAt), time);
            }
            catch (Exception exception)
                when (exception is not (OutOfMemoryException or IOException or TimeoutException)
                    && time.GetElapsedTime(startedAt) + s_retryDelay < options.CallTimeout
                )
            {
                // The grain's silo is probably stopping or has failed, and the grain will be reactivated elsewhere.
                // Retrying is safe because scans are deduplicated by event ID.
                await Task.Delay(s_retryDelay, TimeProvider.System);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // The scan may or may not be stored. The reader page keeps the scan and uploads it again.
                LogUnconfirmed(exception, new MaskedUuid(received.Certificate), received.Scan.EventId);
                return null;
            }
        }
    }

    /// <summary>
    /// Writes a refused scan directly to the scan log. It bypasses the certificate grain, because the certificate may
    /// not exist.
    /// </summary>
    private async Task<ScanResponse> AppendRefusedAsync(ReceivedScan received)
    {
        var row = new TallyRow(
            received.Certificate,
            SequenceNumber: null,
            received.Scan,
            ScanDecisions.None,
            State: null
        );
        var position = await tallyLog.AppendAsync(row);
        if (position is null)
        {
            // This is a retry of a stored scan. The first attempt may have had another answer, for example if the
            // reader's direction was changed in between. An answer never changes, so return the original one.
            var original = await tallyLog.FindAsync(received.Scan.EventId);
            row = original is not null && original.Certificate == received.Certificate ? original : row;
        }

        return new ScanResponse(row.Decision, position, row.IsReturn, row.Scan);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Certificate {Certificate} did not decide event {EventId}. The reader will retry the scan."
    )]
    private partial void LogUnconfirmed(Exception exception, MaskedUuid certificate, Guid eventId);
}
