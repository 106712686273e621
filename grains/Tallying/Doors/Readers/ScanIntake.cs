namespace Actors.Tallying.Doors;

/// <summary>Turns an uploaded batch into the scans to store: without repetitions, and with corrected times.</summary>
internal static class ScanIntake
{
    public static List<ReceivedScan> Receive(
        ReaderInfo reader,
        SyncScans command,
        ScanLimits limits,
        DateTimeOffset now
    )
    {
        var offset = TimeCorrection.GetClockOffset(now, command.ReaderNow);
        List<ReceivedScan> scans = command.Events is [var only]
            ? [ReceiveOne(only)]
            : [.. command.Events.DistinctBy(report => (report.EventId, report.CertificateId)).Select(ReceiveOne)];
        TimeCorrection.SeparateClampedScans(scans);
        if (limits.IsOverAllowance)
        {
            scans = scans.ConvertAll(received =>
                received with
                {
                    Scan = received.Scan with { IsOverAllowance = true },
                }
            );
        }

        if (limits.LateUntil is not null)
        {
            scans = scans.ConvertAll(received =>
                received with
                {
                    Scan = received.Scan with { IsLate = received.Scan.Time <= limits.LateUntil },
                }
            );
        }

        return scans;

        ReceivedScan ReceiveOne(ScanReport report)
        {
            if (report.Resent && limits.Loss is { } loss && loss.ScanTimes.Contains(report.ReaderTime))
            {
                var notBefore = reader.CreatedAt > loss.ScanTimes.From ? reader.CreatedAt : loss.ScanTimes.From;
                return ReceivedScan.Create(reader, report, now, offset, notBefore) with { Loss = loss };
            }

            var earliest = GetEarliestTime(reader, report, limits, command.DeviceSyncedAt, now);
            return ReceivedScan.Create(reader, report, now, offset, earliest);
        }
    }

    /// <summary>Returns the time before which a scan cannot have been made, or null if there is no limit.</summary>
    private static DateTimeOffset? GetEarliestTime(
        ReaderInfo reader,
        ScanReport report,
        ScanLimits limits,
        DateTimeOffset? deviceSyncedAt,
        DateTimeOffset now
    )
    {
        var synced = report is { Offline: true, Answer: not null } ? limits.LastFinishedSyncAt : limits.LastSyncAt;
        if (deviceSyncedAt < synced)
        {
            // The later sync was another device's, and says nothing about the scans that this one still held.
            synced = deviceSyncedAt;
        }

        DateTimeOffset? createdAt = reader.CreatedAt.IsMisdated(now) ? null : reader.CreatedAt;
        return synced is null || synced.Value.IsMisdated(now) || synced < createdAt ? createdAt : synced;
    }
}

/// <summary>What the reader's past means for the scans of one batch.</summary>
/// <param name="LastSyncAt">See <see cref="LastSyncTracker.LastSyncAt"/>.</param>
/// <param name="LastFinishedSyncAt">See <see cref="LastSyncTracker.LastFinishedSyncAt"/>.</param>
/// <param name="Loss">The loss that resent scans can be part of, or null.</param>
/// <param name="IsOverAllowance">See <see cref="Scan.IsOverAllowance"/>.</param>
/// <param name="LateUntil">Scans up to this time are stored as <see cref="Scan.IsLate"/>. Null if none is.</param>
internal readonly record struct ScanLimits(
    DateTimeOffset? LastSyncAt,
    DateTimeOffset? LastFinishedSyncAt,
    PossibleLoss? Loss,
    bool IsOverAllowance,
    DateTimeOffset? LateUntil
);
