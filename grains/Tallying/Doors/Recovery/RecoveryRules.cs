namespace Actors.Tallying.Doors;

/// <summary>The limits for scans that a reader sends again after a new epoch.</summary>
public static class RecoveryRules
{
    /// <summary>
    /// The age up to which a scan is accepted again. The reader page sends seven days, and the eighth allows for a
    /// wrong clock and a slow upload.
    /// </summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromDays(8);

    /// <summary>Allows for the clocks of the processes that dated the scan and the epoch.</summary>
    private static readonly TimeSpan s_clockTolerance = TimeSpan.FromMinutes(1);

    /// <summary>Returns what the database can have lost of a reader's scans, or null for nothing.</summary>
    /// <param name="lastSync">The reader's last complete sync before the epoch that is still stored, or null.</param>
    /// <param name="lastScan">When the campaign's last stored scan before the epoch was received, or null.</param>
    internal static PossibleLoss? GetPossibleLoss(
        ReaderInfo reader,
        DatabaseEpoch epoch,
        DateTimeOffset? lastSync,
        DateTimeOffset? lastScan
    )
    {
        if (epoch.Reason == EpochReason.Initial || reader.CreatedAt > epoch.StartedAt)
        {
            return null;
        }

        var firstScan = GetLatest(epoch.StartedAt - MaxAge, reader.CreatedAt, lastSync);

        // A database loses its newest writes. Copied files are noticed late, so newer scans may precede their epoch.
        var firstUpload = epoch.Reason == EpochReason.MissingWrite ? firstScan : GetLatest(firstScan, lastScan);
        return new PossibleLoss(
            new TimeWindow(firstScan - s_clockTolerance, epoch.StartedAt + s_clockTolerance),
            epoch.StartedAt - firstUpload
        );
    }

    private static DateTimeOffset GetLatest(DateTimeOffset time, params DateTimeOffset?[] others) =>
        others.OfType<DateTimeOffset>().Append(time).Max();
}
