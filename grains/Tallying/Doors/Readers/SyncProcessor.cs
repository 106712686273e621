namespace Actors.Tallying.Doors;

/// <summary>
/// Corrects the times of uploaded scans, passes the scans to their certificate grains, and notifies the campaign's
/// other readers.
/// </summary>
/// <remarks>All reader grains of a silo share one instance. Each passes its own state, within its turn.</remarks>
internal sealed class SyncProcessor(
    IGrainFactory grains,
    ITallyLog tallyLog,
    RecoveryStore recovery,
    ConflictNotifier conflicts,
    TallyingInstruments instruments,
    IOptions<TallyingOptions> options,
    TimeProvider time,
    ILogger<SyncProcessor> logger
)
{
    /// <summary>Returns one result per scan, in the order of the command.</summary>
    /// <param name="lateUntil">Scans up to this time are stored as <see cref="Scan.IsLate"/>. Null if none is.</param>
    public async Task<ImmutableArray<ScanResult>> ProcessScansAsync(
        IReaderGrain grain,
        ReaderInfo reader,
        LastSyncTracker tracker,
        SpeedMonitor speed,
        ReaderGossip gossip,
        SyncScans command,
        DateTimeOffset? lateUntil,
        DateTimeOffset now,
        CancellationToken deadline
    )
    {
        instruments.ScansPerBatch.Record(command.Events.Length);
        reader = reader.AsOf(now);
        if (!tracker.IsInitialized)
        {
            tracker.SetLastSync(await tallyLog.FindLastSyncAsync(reader.Id).WaitAsync(deadline));
            speed.MarkCaughtUp(tracker.LastSyncAt ?? DateTimeOffset.MinValue);
        }

        var loss = command.Events.Any(report => report.Resent)
            ? await recovery.FindPossibleLossAsync(reader, deadline)
            : null;
        var offset = TimeCorrection.GetClockOffset(now, command.ReaderNow);
        var lastSync = command.Relayed ? tracker.LastSyncAt : tracker.BeginBatch(now);
        List<ReceivedScan> scans = command.Events is [var only]
            ? [Receive(only)]
            : [.. command.Events.DistinctBy(report => (report.EventId, report.CertificateId)).Select(Receive)];
        TimeCorrection.SeparateClampedScans(scans);
        if (speed.IsOverAllowance(reader, now))
        {
            scans = scans.ConvertAll(received =>
                received with
                {
                    Scan = received.Scan with { IsOverAllowance = true },
                }
            );
        }

        if (lateUntil is not null)
        {
            scans = scans.ConvertAll(received =>
                received with
                {
                    Scan = received.Scan with { IsLate = received.Scan.Time <= lateUntil },
                }
            );
        }

        var dispatcher = new ScanDispatcher(grains, tallyLog, time, options.Value, logger);
        await dispatcher.DispatchAsync(scans, deadline);
        var responses = dispatcher.Responses;
        if (!command.Relayed)
        {
            tracker.EndBatch(now, command.More, areAllScansConfirmed: responses.Count == scans.Count);
        }

        if (tracker.TakeTimeToSave() is { } finishedAt)
        {
            tallyLog.SaveLastSyncAsync(reader.Id, finishedAt).Ignore();
        }

        gossip.Publish(responses);
        conflicts.Notify(grain, reader.Id, responses);
        speed.Check(reader, command, scans, responses, now);
        return ImmutableArray.CreateRange(command.Events, report => CreateResult(reader, gossip, report, dispatcher));

        ReceivedScan Receive(ScanReport report)
        {
            if (report.Resent && loss is not null && loss.ScanTimes.Contains(report.ReaderTime))
            {
                var notBefore = reader.CreatedAt > loss.ScanTimes.From ? reader.CreatedAt : loss.ScanTimes.From;
                return ReceivedScan.Create(reader, report, now, offset, notBefore) with { Loss = loss };
            }

            var earliest = GetEarliestTime(reader, tracker, report, lastSync, command.DeviceSyncedAt, now);
            return ReceivedScan.Create(reader, report, now, offset, earliest);
        }
    }

    /// <summary>Records a sync without scans, which can finish an upload.</summary>
    public void ProcessEmptyBatch(LastSyncTracker tracker, SpeedMonitor speed, SyncScans command, DateTimeOffset now)
    {
        instruments.ScansPerBatch.Record(0);
        if (command.Relayed)
        {
            return;
        }

        // An empty batch that announces scans must not take the place of the stored last sync, which limits them.
        var hasMore = command.More || command.Unsent > 0;
        tracker.BeginBatch(now);
        tracker.EndBatch(now, hasMore, areAllScansConfirmed: true);
        if (!hasMore)
        {
            speed.MarkCaughtUp(now);
        }
    }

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

    /// <summary>Returns the time before which a scan cannot have been made, or null if there is no limit.</summary>
    private static DateTimeOffset? GetEarliestTime(
        ReaderInfo reader,
        LastSyncTracker tracker,
        ScanReport report,
        DateTimeOffset? lastSync,
        DateTimeOffset? deviceSyncedAt,
        DateTimeOffset now
    )
    {
        var synced = report is { Offline: true, Answer: not null } ? tracker.LastFinishedSyncAt : lastSync;
        if (deviceSyncedAt < synced)
        {
            // The later sync was another device's, and says nothing about the scans that this one still held.
            synced = deviceSyncedAt;
        }

        DateTimeOffset? createdAt = reader.CreatedAt.IsMisdated(now) ? null : reader.CreatedAt;
        return synced is null || synced.Value.IsMisdated(now) || synced < createdAt ? createdAt : synced;
    }
}
