namespace Actors.Tallying;

/// <summary>
/// Derives conflicts from scan log rows. A conflict is two scans that both admitted the same certificate.
/// </summary>
internal static class Conflicts
{
    /// <summary>
    /// Builds the conflict between a duplicate scan and the other scan that admitted the attendee. Returns null if
    /// either scan was undone.
    /// </summary>
    /// <param name="rowsByTargetScan">
    /// The log rows that undo a scan or resolve its conflict, grouped by that scan's ID.
    /// </param>
    public static ConflictInfo? FromDuplicate(TallyRow duplicate, ILookup<Guid?, TallyRow> rowsByTargetScan)
    {
        var scan = duplicate.Scan;
        var first = duplicate.Decision.First!;
        var later = duplicate.Decision.Displaced
            ?? new FirstScan(scan.EventId, scan.ReaderId, scan.ReaderName, scan.Time);
        var isUndone = rowsByTargetScan[first.EventId]
            .Concat(rowsByTargetScan[later.EventId])
            .Any(row => row.Scan.Type == TallyEventType.Undo);
        if (isUndone)
        {
            return null;
        }

        var resolvedAt = rowsByTargetScan[later.EventId].FirstOrDefault()?.Scan.Time;
        return new ConflictInfo(duplicate.Certificate, first, later, resolvedAt);
    }

    /// <summary>
    /// If the row's scan caused a conflict, returns a notification for each of the two readers involved.
    /// </summary>
    /// <remarks>
    /// A duplicate scan is a conflict only if it was made offline, or made before the visit's first scan. In all other
    /// cases, the reader showed "already checked in" and did not admit the attendee again.
    /// </remarks>
    public static IEnumerable<(Guid Reader, ScanConflict Conflict)> GetNotifications(TallyRow row, TimeSpan lateAfter)
    {
        var scan = row.Scan;
        if (row.Decision is not { Outcome: ScanOutcome.Duplicate, First: { } first })
        {
            return [];
        }

        // Older clients do not flag offline scans. Assume that a scan was offline if it arrived long after it was made.
        var wasOffline = scan.Offline || scan.ReceivedAt - scan.Time > lateAfter;

        // If this scan displaced another, it conflicts with that scan. Otherwise, if it was made offline, it conflicts
        // with the visit's first scan.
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
