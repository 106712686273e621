namespace Actors.Tallying.Doors;

/// <summary>The subset of a certificate's events that gives the same answers as its whole history.</summary>
/// <param name="Events">The passages, oldest first, followed by the amendments, undos and resolutions.</param>
/// <param name="IsTruncated">Whether a passage that is not undone was left out.</param>
public sealed record SnapshotEvents(IReadOnlyList<Scan> Events, bool IsTruncated)
{
    /// <summary>The number of kept passages that can be undone later without making the answers wrong.</summary>
    public const int Spare = 3;

    /// <summary>The number of undos and resolutions that are kept although their target is not in the log.</summary>
    public const int MaxEarlyCorrections = 20;

    private const int MinEntryLimit = 5;

    /// <summary>Returns the number of entries that a phone must be able to count.</summary>
    public static int GetEntryLimit(EntryRules rules) => Math.Max(rules.GetHighestLimit(), MinEntryLimit);

    /// <summary>Selects the events to send to phones.</summary>
    /// <remarks>
    /// Undos and resolutions are kept, because their targets can still reach the phone from a linked phone.
    /// </remarks>
    /// <param name="history">The certificate's events, in any order.</param>
    /// <param name="entryLimit">The result of <see cref="GetEntryLimit"/>.</param>
    /// <param name="isToppedUp">Whether the certificate has extra entries.</param>
    public static SnapshotEvents Select(IReadOnlyList<Scan> history, int entryLimit, bool isToppedUp = false)
    {
        if (history is [{ IsPassage: true }])
        {
            // Most tickets are scanned once.
            return new SnapshotEvents(history, IsTruncated: false);
        }

        var passages = AdmissionFold.GetPassages(history).ToList();

        // A top-up can raise a card's limit at any time, so a phone must be able to count all its entries.
        var isCard =
            isToppedUp || passages.Exists(scan => scan is { ZoneId: Zone.MainId, Terms.Policy: EntryPolicy.Limited });
        var kept = passages
            .GroupBy(passage => passage.ZoneId)
            .SelectMany(zone =>
                SelectNewest([.. zone], isCard && zone.Key == Zone.MainId ? int.MaxValue : entryLimit + Spare)
            )
            .OrderBy(passage => (passage.Time, passage.EventId))
            .ToList();
        var isTruncated = kept.Count < passages.Count;
        kept.AddRange(SelectAmendments(history, kept));
        kept.AddRange(SelectCorrections(history));
        return new SnapshotEvents(kept, isTruncated);
    }

    /// <summary>The entries have the latest terms already, but a phone may still hold an earlier amendment.</summary>
    private static List<Scan> SelectAmendments(IReadOnlyList<Scan> history, List<Scan> passages) =>
        [
            .. history
                .Where(scan => scan.Type == TallyEventType.Amend)
                .Where(amendment => passages.Exists(entry => entry.EventId == amendment.RelatedEventId))
                .OrderByDescending(amendment => (amendment.Time, amendment.EventId))
                .DistinctBy(amendment => amendment.RelatedEventId),
        ];

    /// <summary>Leaves out repetitions and limits invented targets, with which a reader could inflate the snapshot.</summary>
    private static IEnumerable<Scan> SelectCorrections(IReadOnlyList<Scan> history)
    {
        var passageIds = history.Where(scan => scan.IsPassage).Select(scan => scan.EventId).ToHashSet();
        var byHasTarget = history
            .Where(IsCorrection)
            .DistinctBy(scan => (scan.Type, scan.RelatedEventId, scan.ReaderId))
            .ToLookup(scan => passageIds.Contains(scan.RelatedEventId!.Value));
        return byHasTarget[true].Concat(byHasTarget[false].TakeLast(MaxEarlyCorrections));
    }

    private static bool IsCorrection(Scan scan) =>
        scan is { Type: TallyEventType.Undo or TallyEventType.Resolve, RelatedEventId: not null };

    /// <param name="passages">The passages of one zone, oldest first.</param>
    private static IEnumerable<Scan> SelectNewest(List<Scan> passages, int maxEntries)
    {
        var entries = 0;
        var consecutiveExits = 0;
        for (var index = passages.Count - 1; index >= 0 && entries < maxEntries; index--)
        {
            var passage = passages[index];
            if (passage.Type == TallyEventType.Seen)
            {
                entries++;
                consecutiveExits = 0;
            }
            else
            {
                consecutiveExits++;
            }

            if (consecutiveExits <= Spare + 1)
            {
                yield return passage;
            }
        }
    }
}
