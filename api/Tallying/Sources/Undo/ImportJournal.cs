using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Records what an import is about to do, so that it can be undone even if it is interrupted.</summary>
internal sealed class ImportJournal(ImportJournalStore store, TicketUsageStore usages, CertificateSecrets secrets)
{
    private static readonly Problem s_undone = new(
        "import_undone",
        409,
        Translatable("The import was stopped by an undo. Undo it once more to take back its last rows.")
    );

    /// <summary>
    /// Returns the import's ID. A resumed import keeps its ID, so that one undo covers the whole file. An import that
    /// changes nothing is not recorded, so that sending a file twice does not prevent the undo. During an unfinished
    /// undo it is recorded, which stops that undo from removing the tickets that the file has just confirmed.
    /// </summary>
    public async Task<Guid> StartAsync(string slug, ImportPlan plan, bool? wasCheckedOffline)
    {
        var secret = await secrets.FindAsync(slug) ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var resumeKey = secret.HashImportedValue(
            string.Join(
                '\n',
                plan.Rows.DistinctBy(row => row.Result.Source.Line).SelectMany(row => row.Result.Source.Cells)
            )
        );
        var last = await store.FindAsync(slug, CancellationToken.None);
        if (last is { State: ImportState.Applied } && last.ResumeKey == resumeKey)
        {
            return last.Id;
        }

        var id = Guid.NewGuid();
        var changesTickets = plan.Rows.Exists(row => IsNew(row) || GetAction(row) is not ImportAction.Match);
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
    public async Task RecordAsync(string slug, Guid id, PersonRow[] rows, ImportBaselines baselines)
    {
        if (!await CheckLatestAsync(slug, id))
        {
            return;
        }

        var newBaselines = baselines.GetChanges(rows.Where(row => row.Result.Outcome is ImportOutcome.Unchanged));
        var changed = rows.Where(row =>
            GetAction(row) is not ImportAction.Match || newBaselines.ContainsKey(row.CertificateId)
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
            var oldValues = batch.Join(found.Values, row => row.CertificateId, usage => usage.Ticket.Id, Describe);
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

    private static bool IsNew(PersonRow row) => row.Result.Outcome is ImportOutcome.New;

    private static ImportAction GetAction(PersonRow row) =>
        row.Result.Outcome switch
        {
            ImportOutcome.Updated => ImportAction.Update,
            ImportOutcome.Blocked => ImportAction.Block,
            ImportOutcome.Revoked => ImportAction.Revoke,
            ImportOutcome.Transferred => ImportAction.Transfer,
            _ => ImportAction.Match,
        };

    private static TicketBeforeImport Describe(PersonRow row, TicketUsage found)
    {
        var body = row.ToCertificateBody();
        var change = new TicketChange(body.Type, body.Blocked, Note: row.IsTransfer ? "" : null);
        var result = change.ApplyTo(found.Ticket) with { Data = body.Data, Metadata = body.Metadata };
        return TicketBeforeImport.Create(GetAction(row), found, result);
    }

    /// <summary>Returns whether the import is the one that can be undone.</summary>
    /// <exception cref="ProblemException">An undo has started, and may have missed the last batch.</exception>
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
            throw new ProblemException(s_undone);
        }

        return true;
    }
}
