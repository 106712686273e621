namespace Actors.Tallying.Doors;

/// <summary>The rules for what a reader uploads after its link has ended by itself.</summary>
internal static class LateUploads
{
    /// <summary>Returns the part of a batch that reports scans from before the end.</summary>
    /// <remarks>Like relayed scans, the part finishes no sync, so the scans that remain on the phone keep their times.</remarks>
    public static SyncScans SelectEarlier(SyncScans command, DateTimeOffset end, DateTimeOffset now)
    {
        var offset = TimeCorrection.GetClockOffset(now, command.ReaderNow);
        var earlier = command.Events.Where(scan =>
            scan.Answer != ScanAnswer.Ask
            && TimeCorrection.CorrectScanTime(scan.ReaderTime, offset, now, lastSync: null) < end
        );
        return command with { Events = [.. earlier], Relayed = true };
    }

    /// <summary>
    /// Returns a result for each scan of the whole batch, without what it would tell about tickets and other doors. The
    /// scans that were left out are unconfirmed, so the phone keeps them until staff reopen the reader.
    /// </summary>
    public static ImmutableArray<ScanResult> CompleteResults(SyncScans command, ImmutableArray<ScanResult> stored)
    {
        var byId = stored.DistinctBy(result => result.EventId).ToDictionary(result => result.EventId);
        return ImmutableArray.CreateRange(command.Events, scan =>
            byId.TryGetValue(scan.EventId, out var result)
                ? result with
                {
                    First = null,
                    Certificate = null,
                }
                : new ScanResult(scan.EventId, Summary: null, First: null)
        );
    }
}
