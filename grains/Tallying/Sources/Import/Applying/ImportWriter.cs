using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>The third step of an import: carries out the plan in batches, and records its progress.</summary>
public sealed class ImportWriter(
    Tickets tickets,
    TicketStore ticketStore,
    ImportBaselineStore baselineStore,
    ImportProgressStore progressStore,
    ImportJournal journal,
    BulkWriteSize writeSize
)
{
    private const int MaxConcurrentTransfers = 16;

    /// <summary>Returns the plan as it was carried out. A ticket that has changed since can refuse its row.</summary>
    /// <param name="id">The result of <see cref="ImportJournal.StartAsync"/>.</param>
    /// <exception cref="ImportUndoneException">An undo has stopped the import.</exception>
    /// <exception cref="BulkWriteInterruptedException">An outage has stopped the import.</exception>
    public Task<ImportPlan> ApplyAsync(string slug, Guid id, ImportPlan plan, IImportSupervisor supervisor) =>
        BulkWrite.RunAsync(writeSize, plan.Rows.Count, supervisor.ReportProgress, bulk =>
            ApplyAsync(bulk, slug, id, plan, supervisor)
        );

    private async Task<ImportPlan> ApplyAsync(
        BulkWrite bulk,
        string slug,
        Guid id,
        ImportPlan plan,
        IImportSupervisor supervisor
    )
    {
        ActorContext.SetOperation(ParentOperation.Import);
        var import = await progressStore.StartAsync(slug, plan.Rows.Count, CancellationToken.None);
        var done = new List<PlannedRow>(plan.Rows.Count);
        await bulk.WriteAsync(plan.Rows, WriteAsync);
        await journal.FinishAsync(slug, id);
        return plan with { Rows = done };

        async Task WriteAsync(PlannedRow[] batch)
        {
            // Each step replaces the rows of the batch with their results.
            await journal.RecordAsync(slug, id, batch, plan.Baselines);
            var withBaseline = await IssueAsync(slug, batch, plan.Baselines, supervisor);
            await ChangeAsync(slug, batch, supervisor);
            await TransferAsync(batch, supervisor);
            await RevokeAsync(slug, batch, supervisor);

            // If this write is lost, the tickets agree with the file, so the next import only repeats it.
            var saved = batch.Where(row => row.BecomesBaseline && !withBaseline.Contains(row.CertificateId));
            await baselineStore.SaveAsync(plan.Baselines.GetChanges(saved), CancellationToken.None);
            done.AddRange(batch);
            await progressStore.UpdateAsync(slug, import, done.Count, CancellationToken.None);
        }
    }

    private static List<(int Index, PlannedRow Row)> Find(PlannedRow[] batch, params ImportOutcome[] outcomes) =>
        [.. batch.Index().Where(entry => outcomes.Contains(entry.Item.Result.Outcome))];

    /// <summary>Returns the certificates whose baselines were stored with them.</summary>
    private async Task<HashSet<Guid>> IssueAsync(
        string slug,
        PlannedRow[] batch,
        ImportBaselines baselines,
        IImportSupervisor supervisor
    )
    {
        var added = Find(batch, ImportOutcome.New);
        var newBaselines = baselines.GetChanges(added.Select(entry => entry.Row));
        var newTickets = added.ConvertAll(entry => new NewTicket(entry.Row.CertificateId, entry.Row.ToEdit())
        {
            OpeningEntries = entry.Row.OpeningEntries,
            ImportBaseline = newBaselines.GetValueOrDefault(entry.Row.CertificateId),
        });
        var outcomes = await tickets.IssueAsync(slug, newTickets, CancellationToken.None);
        var withBaseline = new HashSet<Guid>();
        foreach (var ((index, row), outcome) in added.Zip(outcomes))
        {
            if (supervisor.FindProblem(outcome) is { } problem)
            {
                batch[index] = row.Refuse(problem);
            }
            else if (outcome.IsBaselineStored)
            {
                withBaseline.Add(row.CertificateId);
            }
        }

        return withBaseline;
    }

    private async Task ChangeAsync(string slug, PlannedRow[] batch, IImportSupervisor supervisor) =>
        await FanOut.ForEachByKeyAsync(
            Find(batch, ImportOutcome.Updated, ImportOutcome.Blocked).ToAsyncEnumerable(),
            entry => entry.Row.CertificateId,
            writeSize.ConcurrentCalls,
            async entry =>
            {
                var outcome = await tickets.ChangeAsync(slug, entry.Row.CertificateId, entry.Row.ToEdit());
                if (supervisor.FindProblem(outcome) is { } problem)
                {
                    batch[entry.Index] = entry.Row.Refuse(problem);
                }
            },
            CancellationToken.None
        );

    private static Task TransferAsync(PlannedRow[] batch, IImportSupervisor supervisor) =>
        Parallel.ForEachAsync(
            Find(batch, ImportOutcome.Transferred),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentTransfers },
            async (entry, _) => batch[entry.Index] = await supervisor.TransferAsync(entry.Row)
        );

    /// <summary>Only a ticket whose replacement was requested needs the replacement's grain.</summary>
    private async Task RevokeAsync(string slug, PlannedRow[] batch, IImportSupervisor supervisor)
    {
        var revoked = Find(batch, ImportOutcome.Revoked).Select(entry => entry.Row.CertificateId);
        foreach (var ids in revoked.Chunk(writeSize.ConcurrentCalls))
        {
            var requested = await ticketStore.ListReplacementRequestedAsync(ids, CancellationToken.None);
            await Task.WhenAll(ids.Select(id => supervisor.RunRevocationAsync(id, () => RevokeOneAsync(id))));

            // A replacement that was requested meanwhile may have read its ticket as valid.
            var later = await ticketStore.ListReplacementRequestedAsync(ids.Except(requested), CancellationToken.None);
            await Task.WhenAll(later.Select(id => tickets.RevokeAsync(slug, id)));

            Task<RevokeStatus> RevokeOneAsync(Guid id) =>
                requested.Contains(id)
                    ? tickets.RevokeAsync(slug, id)
                    : tickets.RevokeCertificateAsync(slug, id, RevokeUnless.None);
        }
    }
}
