namespace Actors.Tallying.Tests.Stores;

/// <summary>Appends the events of one certificate to a real scan log, through the ledger.</summary>
/// <param name="removesUndone">Whether undone passages leave the index. A silo may stop before that.</param>
internal sealed class LoggedCertificate(ITallyLog log, PassageStore passages, bool removesUndone = true)
{
    public Guid Id { get; } = Guid.NewGuid();

    public AdmissionState State { get; private set; } = AdmissionState.Empty;

    public AdmissionTotals Totals { get; } = new();

    /// <summary>All appended events, including those that retention has deleted from the log.</summary>
    public InMemoryPassageReader Appended { get; } = new();

    public async Task AppendAsync(IEnumerable<Scan> events)
    {
        foreach (var scan in events)
        {
            var change = await ApplyAsync(scan);
            var decision = new ScanDecision(ScanEffect.None);
            var row = new TallyRow(Id, Appended.Events.Count + 1, scan, decision, change.State)
            {
                Counts = change.Counts,
                Conflicts = change.Conflicts,
            };
            Assert.NotNull(await log.AppendAsync(row));
            if (removesUndone && change.Counts is not null && scan.RelatedEventId is { } undone)
            {
                await passages.RemoveFromIndexAsync(undone);
            }

            State = change.State;
            Totals.Add(change);
            Appended.Events.Add(scan.EventId, scan);
        }
    }

    private async Task<AdmissionChange> ApplyAsync(Scan scan)
    {
        var ledger = new AdmissionLedger(passages, Id, RandomScans.HighestLimit);
        if (scan.RelatedEventId is not { } related)
        {
            return await ledger.AddAsync(State, scan);
        }

        var target = await log.FindAsync(related);
        return await ledger.UndoAsync(State, scan, target?.Scan);
    }
}
