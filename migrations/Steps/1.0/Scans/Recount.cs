namespace Actors.Migrations.Scans;

/// <summary>
/// Makes the counts of a certificate's rows add up to its state, and corrects the stored counts to match. They differ
/// from those of 0.1 mainly by the conflicts, which now count as entries.
/// </summary>
internal sealed class Recount
{
    private readonly CountCorrections _corrections;
    private readonly HashSet<Guid> _ids;

    /// <summary>
    /// False if 1.0 has appended a row, because it corrected the counts by a row of its own before that.
    /// </summary>
    private readonly bool _isNeeded;

    private ScanCounts _sum;

    /// <param name="history">The certificate's rows, in the order of their numbers.</param>
    public Recount(List<LoggedScan> history, CountCorrections corrections)
    {
        _corrections = corrections;
        _ids = [.. history.Select(scan => scan.Id)];
        _isNeeded = history[^1].IsOld;
        if (_isNeeded && history[^1].Number > history.Count)
        {
            RemoveDeletedRowsFromInside(history);
        }
    }

    /// <summary>Returns what the next row adds to the counts.</summary>
    /// <param name="total">What the certificate contributes after this row.</param>
    public ScanCounts Count(LoggedScan scan, ScanCounts total)
    {
        if (!scan.IsOld)
        {
            _sum += scan.StoredCounts;
            return scan.StoredCounts;
        }

        // A foreign scan is in the log of another campaign.
        if (!_isNeeded || scan.Outcome == ScanOutcome.Foreign || UndoesDeletedRow(scan))
        {
            return scan.OldCounts;
        }

        var counts = total - _sum;
        _sum = total;
        _corrections.Add(scan, counts - scan.OldCounts);
        return counts;
    }

    /// <summary>Such an undo and its target still cancel each other in the stored counts.</summary>
    private bool UndoesDeletedRow(LoggedScan scan) =>
        scan is { Type: ScanType.Undo, Related: { } target } && !_ids.Contains(target);

    /// <summary>
    /// The remaining rows now account for the attendee's presence, so the deleted ones must not do so too.
    /// </summary>
    private void RemoveDeletedRowsFromInside(List<LoggedScan> history)
    {
        var inside = history[^1].ReadVisit().First is null ? 0 : 1;
        var ofRemaining = history
            .Where(scan => !UndoesDeletedRow(scan))
            .Sum(scan => (scan.IsOld ? scan.OldCounts : scan.StoredCounts).Inside);
        if (history.Find(scan => scan.IsPassage) is { } first)
        {
            _corrections.Add(first, new ScanCounts(Entries: 0, Exits: 0, Inside: ofRemaining - inside));
        }
    }
}
