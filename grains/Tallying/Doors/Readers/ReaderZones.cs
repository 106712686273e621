namespace Actors.Tallying.Doors;

/// <summary>Finds the zone of a scan, allowing for readers that were moved while their phone was offline.</summary>
internal static class ReaderZones
{
    private const int MaxPastZones = 32;

    /// <summary>How long after a sync a phone may still use its old zone. It reloads its settings once a minute.</summary>
    private static readonly TimeSpan s_reloadDelay = TimeSpan.FromMinutes(2);

    /// <summary>Returns the zone in which a scan counts.</summary>
    /// <param name="time">The corrected time of the scan.</param>
    /// <param name="lastSync">The time of the reader's last complete sync, or null.</param>
    public static string GetScanZone(
        ReaderInfo reader,
        ScanReport report,
        DateTimeOffset time,
        DateTimeOffset? lastSync
    )
    {
        if (reader.PastZones is not { } pastZones || report.Answer == ScanAnswer.Ask || report.Zone == reader.ZoneId)
        {
            return reader.ZoneId;
        }

        // The door applied the rules of the zone that its phone knew. Accept that zone, unless the phone has had the
        // chance to learn of the move. Otherwise a reader could keep writing to every zone that it ever had.
        var known = pastZones.LastOrDefault(past =>
            past.Zone == report.Zone && !(past.Until + s_reloadDelay < lastSync)
        );
        var atScanTime = pastZones.FirstOrDefault(past => time < past.Until);
        return (known ?? atScanTime)?.Zone ?? reader.ZoneId;
    }

    /// <summary>Returns the reader's past zones. If the zone changes, the stored one is added to the list.</summary>
    /// <param name="stored">The reader before the save, or null for a new one.</param>
    /// <param name="zone">The new zone, or null if it stays the same.</param>
    public static PastZone[]? GetPastZonesAfterSave(ReaderInfo? stored, string? zone, DateTimeOffset now)
    {
        if (stored is null || zone is null || zone == stored.ZoneId)
        {
            return stored?.PastZones;
        }

        return [.. (stored.PastZones ?? []).TakeLast(MaxPastZones - 1), new PastZone(stored.ZoneId, now)];
    }
}
