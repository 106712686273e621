using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Records what an import is about to do, so that it can be undone even if it is interrupted.</summary>
public sealed class ImportJournal(ImportJournalStore store, TicketUsageStore usages)
{
    /// <summary>
    /// Returns the import's ID. A resumed import keeps its ID, so that one undo covers the whole file. An import that
    /// changes nothing is not recorded, so that sending a file twice does not prevent the undo. During an unfinished
    /// undo it is recorded, which stops that undo from removing the tickets that the file has just confirmed.
    /// </summary>
    public async Task<Guid> StartAsync(string slug, ImportPlan plan, bool? wasCheckedOffline)
    {
        var resumeKey = plan.Baselines.HashFile(plan.Rows);
        var last = await store.FindAsync(slug, CancellationToken.None);
        if (last is { State: ImportState.Applied } && last.ResumeKey == resumeKey)
        {
            return last.Id;
        }

        var id = Guid.NewGuid();
        var changesTickets = plan.Rows.Any(row => IsNew(row) || row.Action is not ImportAction.Match);
        var stopsUndo = last is { State: ImportState.Undoing };
        if (changesTickets || stopsUndo || plan.TypesToAdd.Length > 0 || wasCheckedOffline is not null)
        {
            await store.StartAsync(
                slug,
                id,
                new(plan.TypesToAdd, wasCheckedOffline),
                resumeKey,
                CancellationToken.None
            );
        }

        return id;
    }

    /// <summary>Call this before saving the rows.</summary>
    public async Task RecordAsync(string slug, Guid id, PlannedRow[] rows, ImportBaselines baselines)
    {
        if (!await CheckLatestAsync(slug, id))
        {
            return;
        }

        var newBaselines = baselines.GetChanges(rows.Where(row => row.Result.Outcome is ImportOutcome.Unchanged));
        var changed = rows.Where(row =>
            row.Action is not ImportAction.Match || newBaselines.ContainsKey(row.CertificateId)
        );
        var added = rows.Where(IsNew).Select(row => row.CertificateId).ToList();
        if (added.Count > 0)
        {
            await store.AddBatchAsync(slug, id, added, changed: [], CancellationToken.None);
        }

        // Old values are far larger than UUIDs, and scans wait for each write.
        foreach (var batch in changed.Chunk(BulkWriteSize.Small))
        {
            var found = await usages.ReadAsync(slug, batch.Select(row => row.CertificateId), CancellationToken.None);
            var oldValues = batch.Join(
                found.Values,
                row => row.CertificateId,
                usage => usage.Ticket.Id,
                (row, usage) => row.ToUndoRecord(usage)
            );
            await store.AddBatchAsync(slug, id, added: [], oldValues, CancellationToken.None);
        }
    }

    public async Task FinishAsync(string slug, Guid id)
    {
        if (await CheckLatestAsync(slug, id))
        {
            await store.FinishAsync(id, CancellationToken.None);
        }
    }

    private static bool IsNew(PlannedRow row) => row.Result.Outcome is ImportOutcome.New;

    /// <summary>Returns whether the import is the one that can be undone.</summary>
    /// <exception cref="ImportUndoneException">An undo has started, and may have missed the last batch.</exception>
    private async Task<bool> CheckLatestAsync(string slug, Guid id)
    {
        var latest = await store.FindAsync(slug, CancellationToken.None);
        if (latest?.Id != id)
        {
            return false;
        }

        if (latest.State is not ImportState.Applied)
        {
            await store.SetStateAsync(id, ImportState.Applied, CancellationToken.None);
            throw new ImportUndoneException();
        }

        return true;
    }
}
