namespace Actors.Tallying.Doors;

/// <summary>Gets a reader's scans to their certificate grains, and builds the results from the responses.</summary>
/// <remarks>All reader grains of a silo share one instance. It has no state, and changes none of theirs.</remarks>
internal sealed class SyncProcessor(
    IGrainFactory grains,
    ITallyLog tallyLog,
    RecoveryStore recovery,
    TallyingInstruments instruments,
    IOptions<TallyingOptions> options,
    TimeProvider time,
    ILogger<SyncProcessor> logger
)
{
    /// <summary>Returns the loss that a batch's resent scans can be part of, or null.</summary>
    public async ValueTask<PossibleLoss?> FindLossAsync(
        ReaderInfo reader,
        SyncScans command,
        CancellationToken deadline
    ) => command.Events.Any(report => report.Resent) ? await recovery.FindPossibleLossAsync(reader, deadline) : null;

    public ScanDispatcher CreateDispatcher() => new(grains, tallyLog, time, options.Value, logger);

    /// <summary>Returns one result per scan, in the order of the command.</summary>
    public ImmutableArray<ScanResult> CreateResults(
        ReaderInfo reader,
        ReaderGossip gossip,
        SyncScans command,
        ScanDispatcher dispatcher
    ) => ImmutableArray.CreateRange(command.Events, report => CreateResult(reader, gossip, report, dispatcher));

    /// <summary>
    /// Builds the result of a scan. If the certificate grain did not respond, the scan is unconfirmed. The result
    /// then includes any check-in found in this silo's event cache, as a hint for the reader page.
    /// </summary>
    private ScanResult CreateResult(
        ReaderInfo reader,
        ReaderGossip gossip,
        ScanReport report,
        ScanDispatcher dispatcher
    )
    {
        if (!dispatcher.Responses.TryGetValue((report.EventId, report.CertificateId), out var response))
        {
            instruments.CountScan(summary: null);
            var zone = reader.ZoneIds.Contains(report.Zone) ? report.Zone! : reader.ZoneId;
            var known = gossip.FindFirstScan(report.CertificateId, zone);
            return new ScanResult(
                report.EventId,
                Summary: null,
                known,
                CanRetry: dispatcher.CanRetry(report.CertificateId)
            );
        }

        var summary = response.Stored is { } stored
            ? ScanSummary.Create(stored.Type, stored.Answer, response.Decision.Effect, stored.Terms)
            : ScanSummary.CreateRejected(report.Type);
        instruments.CountScan(summary);
        return new ScanResult(
            report.EventId,
            summary,
            response.Decision.First,
            response.Returning,
            response.Stored,
            response.Certificate
        );
    }
}
