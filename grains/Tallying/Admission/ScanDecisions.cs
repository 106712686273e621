namespace Actors.Tallying;

/// <summary>
/// Derives a scan's <see cref="ScanDecision"/>, which describes its effect at the time of upload. Clients of version
/// 0.1.0 know only this description.
/// </summary>
internal static class ScanDecisions
{
    public static ScanDecision FromOutcome(ScanOutcome outcome) => new(outcome, First: null, Displaced: null);

    /// <param name="before">The state before the scan was applied.</param>
    public static ScanDecision ForEntry(Scan entry, AdmissionState before, AdmissionChange change)
    {
        var answer = entry.Answer!.Value;
        if (answer == ScanAnswer.Duplicate)
        {
            var first = before.GetVisit(entry.ZoneId).GetFirstScan(entry.Terms?.Policy ?? EntryPolicy.AfterExit);
            return new ScanDecision(ScanOutcome.Duplicate, first, Displaced: null);
        }

        if (answer != ScanAnswer.Admitted)
        {
            return FromOutcome(answer.ToOutcome());
        }

        var opened = change.Conflicts?.Opened ?? [];
        if (opened.FirstOrDefault(conflict => conflict.Entry.EventId == entry.EventId) is { } own)
        {
            return new ScanDecision(own.Reason.ToOutcome(), own.Earlier, Displaced: null);
        }

        var self = Passage.From(entry).ToFirstScan();
        return opened is [var later, ..]
            ? new ScanDecision(ScanOutcome.Duplicate, self, later.Entry)
            : new ScanDecision(ScanOutcome.First, self, Displaced: null);
    }

    /// <param name="before">The state before the scan was applied.</param>
    public static ScanDecision ForExit(Scan exit, AdmissionState before, AdmissionChange change)
    {
        var visit = change.Preceding ?? before.GetVisit(exit.ZoneId);
        return visit.IsInsideAt(exit.Time)
            ? new ScanDecision(ScanOutcome.Left, visit.GetFirstScan(), Displaced: null)
            : FromOutcome(ScanOutcome.Absent);
    }

    /// <param name="before">The state before the undo was applied.</param>
    public static ScanDecision ForUndo(Scan target, AdmissionState before, AdmissionChange change)
    {
        var visit = change.State.GetVisit(target.ZoneId);
        var outcome = (before.GetVisit(target.ZoneId).EndsWithEntry, visit.EndsWithEntry) switch
        {
            (true, false) => ScanOutcome.Undone,
            (false, true) => ScanOutcome.Reinstated,
            _ => ScanOutcome.Unchanged,
        };
        return new ScanDecision(outcome, visit.EndsWithEntry ? visit.GetFirstScan() : null, Displaced: null);
    }
}
