namespace Actors.Tallying;

/// <summary>
/// Derives conflicts from scan log rows. A conflict is two scans that both admitted the same certificate.
/// </summary>
internal static class Conflicts
{
    /// <summary>Returns the conflict that a duplicate scan caused, or null if either scan was undone.</summary>
    /// <param name="byRelated">The undo and resolve rows, grouped by the ID of the scan that they apply to.</param>
    public static ConflictInfo? Describe(TallyRow duplicate, ILookup<Guid?, TallyRow> byRelated)
    {
        var scan = duplicate.Scan;
        var first = duplicate.Decision.First!;
        var later = duplicate.Decision.Displaced
            ?? new FirstScan(scan.EventId, scan.ReaderId, scan.ReaderName, scan.Time);
        var isUndone = byRelated[first.EventId]
            .Concat(byRelated[later.EventId])
            .Any(row => row.Scan.Type == TallyEventType.Undo);
        if (isUndone)
        {
            return null;
        }

        var resolvedAt = byRelated[later.EventId].FirstOrDefault()?.Scan.Time;
        return new ConflictInfo(duplicate.Certificate, first, later, resolvedAt);
    }

    /// <summary>
    /// Returns a notification for each of the two readers if the row is a conflict. A duplicate scan is a conflict if
    /// it was made offline, or if it is earlier than the first scan. Any other duplicate was rejected at the door, so
    /// the attendee was not admitted twice.
    /// </summary>
    public static IEnumerable<(Guid Reader, ScanConflict Conflict)> GetNotifications(TallyRow row, TimeSpan lateAfter)
    {
        var scan = row.Scan;
        if (row.Decision is not { Outcome: ScanOutcome.Duplicate, First: { } first })
        {
            return [];
        }

        // Older clients do not flag offline scans, so a long upload delay also counts as offline.
        var wasOffline = scan.Offline || scan.ReceivedAt - scan.Time > lateAfter;

        // If this scan replaced the first scan, it conflicts with the replaced one. If it was made offline, it
        // conflicts with the current first scan.
        var other = row.Decision.Displaced ?? (wasOffline ? first : null);
        if (other is null || other.ReaderId == scan.ReaderId)
        {
            return [];
        }

        return
        [
            (other.ReaderId, new ScanConflict(other.EventId, row.Certificate, first)),
            (scan.ReaderId, new ScanConflict(scan.EventId, row.Certificate, first)),
        ];
    }
}
