namespace Actors.Tallying.Admission;

/// <summary>Derives a scan's <see cref="ScanDecision"/>, which describes its effect at the time of upload.</summary>
internal static class ScanDecisions
{
    public static ScanDecision None { get; } = new(ScanEffect.None);

    /// <param name="before">The state before the scan was applied.</param>
    public static ScanDecision ForEntry(Scan entry, AdmissionState before, AdmissionChange change)
    {
        var answer = entry.Answer!.Value;
        if (answer == ScanAnswer.Duplicate)
        {
            var first = before.GetVisit(entry.ZoneId).GetFirstScan(entry.Terms?.Policy ?? EntryPolicy.AfterExit);
            return new ScanDecision(ScanEffect.None, first);
        }

        if (answer != ScanAnswer.Admitted)
        {
            return None;
        }

        var opened = change.Conflicts?.Opened ?? [];
        if (opened.FirstOrDefault(conflict => conflict.Entry.EventId == entry.EventId) is { } own)
        {
            return new ScanDecision(ScanEffect.Conflict, own.Earlier);
        }

        var self = Passage.From(entry).ToFirstScan();
        return opened is [var later, ..]
            ? new ScanDecision(ScanEffect.Conflict, self, later.Entry)
            : new ScanDecision(ScanEffect.CheckedIn, self);
    }

    /// <param name="before">The state before the scan was applied.</param>
    public static ScanDecision ForExit(Scan exit, AdmissionState before, AdmissionChange change)
    {
        var visit = change.Preceding ?? before.GetVisit(exit.ZoneId);
        return visit.AwaitsExitAt(exit.Time) ? new ScanDecision(ScanEffect.CheckedOut, visit.GetFirstScan()) : None;
    }

    /// <param name="before">The state before the undo was applied.</param>
    public static ScanDecision ForUndo(Scan target, AdmissionState before, AdmissionChange change)
    {
        var visit = change.State.GetVisit(target.ZoneId);
        var effect = (before.GetVisit(target.ZoneId).EndsWithEntry, visit.EndsWithEntry) switch
        {
            (true, false) => ScanEffect.CheckInUndone,
            (false, true) => ScanEffect.CheckOutUndone,
            _ => ScanEffect.None,
        };
        return new ScanDecision(effect, visit.EndsWithEntry ? visit.GetFirstScan() : null);
    }
}
