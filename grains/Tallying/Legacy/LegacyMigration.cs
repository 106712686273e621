namespace Actors.Tallying;

/// <summary>The result of applying the current rules to a certificate whose newest log row is from version 0.1.0.</summary>
/// <param name="Correction">
/// What must be added to the main zone's counts, or null if they are right. Version 0.1.0 counted scans in order of
/// arrival, which went wrong when offline doors synchronised.
/// </param>
internal sealed record LegacyMigration(AdmissionState State, CountChange? Correction)
{
    /// <param name="rows">The certificate's rows that have a sequence number, in that order. There is at least one.</param>
    public static LegacyMigration Create(IReadOnlyList<TallyRow> rows)
    {
        var newest = rows[^1].LegacyVisit ?? new LegacyVisitState(First: null, Revoked: false);
        var events = rows.Select(row => row.Scan).ToList();
        var ids = events.Select(scan => scan.EventId).ToHashSet();
        var counted = GetCounted(rows, newest);
        if (newest.First is { } first && !ids.Contains(first.EventId))
        {
            // Retention has deleted the entry of an attendee who is still inside. It was counted at the time.
            var entry = new Scan(first.EventId, first.ReaderId, first.ReaderName, events[^1].Campaign, first.Time);
            events.Add(LegacyScans.Complete(entry, ScanDecisions.FromOutcome(ScanOutcome.First)));
            counted = counted with { Entries = counted.Entries + 1 };
        }

        var state = AdmissionFold.Create(events).State with
        {
            HasEarlyUndo = rows.Any(row => row.State is { HasEarlyUndo: true }),
            Revoked = newest.Revoked,
        };
        var correction = CountChanges.Subtract(CountChanges.Of(state.GetVisit(Zone.MainId)), counted);
        var isRight = correction is { Entries: 0, Exits: 0, Inside.IsEmpty: true };
        return new LegacyMigration(state, isRight ? null : correction);
    }

    /// <summary>Returns what the rows have added to the main zone's counts.</summary>
    private static CountChange GetCounted(IReadOnlyList<TallyRow> rows, LegacyVisitState newest)
    {
        // If retention has deleted the target of an undo, the two rows have added nothing together.
        var ids = rows.Select(row => row.Scan.EventId).ToHashSet();
        var sum = rows.Where(row =>
                row.Scan is not { Type: TallyEventType.Undo, RelatedEventId: { } id } || ids.Contains(id)
            )
            .Select(row => row.Counts)
            .OfType<CountChange>()
            .Where(change => change.Zone == Zone.MainId)
            .Aggregate(new CountChange(Zone.MainId, 0, 0, []), CountChanges.Add);

        // Retention may have deleted rows, so correct the number inside to match the newest state.
        var missing = (newest.First is null ? 0 : 1) - sum.Inside.Sum(inside => inside.Count);
        return CountChanges.Add(sum, new CountChange(Zone.MainId, 0, 0, [new InsideCount(Until: null, missing)]));
    }
}
