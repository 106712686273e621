namespace Actors.Tallying;

/// <summary>Finds the conflicts that a log row opened. Rows of version 0.1.0 do not record them.</summary>
internal static class OpenedConflicts
{
    /// <summary>
    /// The SQL condition for the rows of <c>tally_event</c> that <see cref="IsLegacyCandidate"/> accepts, and a few
    /// more.
    /// </summary>
    public static readonly string LegacyCandidateSql = $"""
        (state IS NULL AND number IS NOT NULL AND (type = {PassageSql.Undo} OR (
          type = {PassageSql.Entry} AND outcome <> {(int)ScanOutcome.First}
          AND (displaced IS NOT NULL OR offline OR received_at - time > {LegacyScans.LateAfter.Ticks}))))
        """;

    /// <summary>
    /// Returns whether a row of version 0.1.0 can have caused a conflict. It is an undo, or an entry that the door
    /// admitted although the certificate grain did not.
    /// </summary>
    public static bool IsLegacyCandidate(TallyRow row) =>
        row is { State: null, SequenceNumber: not null }
        && (row.Scan.Type == TallyEventType.Undo || IsAdmittedDespiteOutcome(row));

    /// <summary>Returns the conflicts that a row opened when it was stored. Later rows may have closed them.</summary>
    public static ImmutableArray<EntryConflict> GetAll(TallyRow row)
    {
        if (row.State is not null)
        {
            return row.Conflicts?.Opened ?? [];
        }

        if (!IsAdmittedDespiteOutcome(row))
        {
            return [];
        }

        var entry = row.Decision.Displaced ?? Passage.From(row.Scan).ToFirstScan();
        return [new EntryConflict(entry, Zone.MainId, row.Decision.Outcome.ToAnswer(), row.Decision.First)];
    }

    private static bool IsAdmittedDespiteOutcome(TallyRow row) =>
        row.Scan is { Type: TallyEventType.Seen, IsPassage: true } && row.Decision.Outcome != ScanOutcome.First;
}
