namespace Actors.Tallying.Doors;

/// <summary>Finds the zone of a scan, allowing for changes to a reader's zones while its phone was offline.</summary>
internal static class ReaderZones
{
    private const int MaxPastZones = 32;

    /// <summary>How long after a sync a phone may still use its old zone. It reloads its settings once a minute.</summary>
    private static readonly TimeSpan s_reloadDelay = TimeSpan.FromMinutes(2);

    /// <summary>Returns the zone in which a scan counts.</summary>
    /// <remarks>A scan that names a zone that the reader may not use is kept, in the default zone.</remarks>
    /// <param name="time">The corrected time of the scan.</param>
    /// <param name="lastSync">The time of the reader's last complete sync, or null.</param>
    public static string GetScanZone(
        ReaderInfo reader,
        ScanReport report,
        DateTimeOffset time,
        DateTimeOffset? lastSync
    )
    {
        if (Includes(reader.ZoneId, reader.Zones, report.Zone))
        {
            return report.Zone!;
        }

        return reader.PastZones is { } pastZones && report.Answer != ScanAnswer.Ask
            ? FindPastZone(pastZones, report.Zone, time, lastSync) ?? reader.ZoneId
            : reader.ZoneId;
    }

    /// <summary>Completes the zones of a reader that is being saved, and remembers those that they replace.</summary>
    /// <param name="stored">The reader before the save, or null for a new one.</param>
    public static ReaderInfo Merge(ReaderInfo? stored, ReaderInfo reader, DateTimeOffset now)
    {
        var zone = reader.Zone ?? stored?.Zone;
        var zones = reader.Zones ?? stored?.Zones;
        var hasSeveral = zones is { Length: > 1 } && zones.Contains(zone ?? Zone.MainId);
        var next = reader with { Zone = zone, Zones = hasSeveral ? zones : null, PastZones = stored?.PastZones };
        if (stored is null || (stored.ZoneId == next.ZoneId && stored.ZoneIds.All(next.ZoneIds.Contains)))
        {
            return next;
        }

        var earlier = (stored.PastZones ?? []).TakeLast(MaxPastZones - 1);
        return next with { PastZones = [.. earlier, new PastZone(stored.ZoneId, now, stored.Zones)] };
    }

    /// <summary>Takes from a restored reader the zones that it lost after the backup.</summary>
    /// <remarks>
    /// A reader that lost them all has moved. It stays in its new zone, where its phone has scans to send again. If the
    /// backup lacks that zone, the reader records no scans until staff choose one.
    /// </remarks>
    public static ReaderInfo Restrict(
        ReaderInfo reader,
        ReaderInfo later,
        Func<string, bool> isZoneRestored,
        DateTimeOffset now
    )
    {
        string[] kept = [.. reader.ZoneIds.Intersect(later.ZoneIds)];
        if (kept.Length == reader.ZoneIds.Count)
        {
            return reader;
        }

        if (kept.Length == 0 && !isZoneRestored(later.ZoneId))
        {
            return reader with { Tally = false, WalkIns = null };
        }

        var change = new ReaderChange(Zones: kept.Length > 0 ? kept : [later.ZoneId]);
        return Merge(reader, ReaderRules.Apply(reader, change), now);
    }

    private static string? FindPastZone(
        PastZone[] pastZones,
        string? reported,
        DateTimeOffset time,
        DateTimeOffset? lastSync
    )
    {
        // The door applied the rules of the zone that its phone knew. Accept that zone, unless the phone has had the
        // chance to learn of the change. Otherwise a reader could keep writing to every zone that it ever had.
        var mayStillHaveIt = pastZones.Any(past =>
            Includes(past.Zone, past.Zones, reported) && !(past.Until + s_reloadDelay < lastSync)
        );
        return mayStillHaveIt ? reported : pastZones.FirstOrDefault(past => time < past.Until)?.Zone;
    }

    private static bool Includes(string defaultZone, string[]? zones, string? zone) =>
        zone == defaultZone || (zones is not null && zone is not null && zones.Contains(zone));
}
