using System.Runtime.CompilerServices;

namespace Actors.Tallying.Sources;

/// <summary>Plans and carries out the undo of an import, one batch of tickets at a time.</summary>
public sealed class TicketUndoer(
    IGrainFactory grains,
    Tickets tickets,
    TicketStore ticketStore,
    ImportJournalStore journal,
    TicketUsageStore usages,
    TicketCountStore typeUsages,
    EventSessionStore sessions,
    TicketDeleter deleter,
    BulkWriteSize writeSize
)
{
    private ParallelOptions Concurrency => new() { MaxDegreeOfParallelism = writeSize.ConcurrentCalls };

    /// <summary>Returns the import's tickets. Added ones come first, because undoing them frees barcodes.</summary>
    public async Task<List<BulkItem>> ListTicketsAsync(Guid import, CancellationToken cancellationToken)
    {
        var added = await journal.ListAddedAsync(import, cancellationToken);
        var changed = await journal.ListChangedAsync(import, cancellationToken);
        return
        [
            .. added.Select(id => new BulkItem(id) { WasAdded = true }),
            .. changed.Except(added).Select(id => new BulkItem(id) { WasAdded = false }),
        ];
    }

    /// <summary>Plans the whole undo for a preview, with one batch in memory at a time.</summary>
    public async IAsyncEnumerable<UndoStep> PlanAllAsync(
        string campaign,
        Guid import,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var items = await ListTicketsAsync(import, cancellationToken);
        foreach (var group in items.GroupBy(item => item.WasAdded is true, item => item.Certificate))
        {
            foreach (var batch in group.Chunk(BulkWriteSize.Small))
            {
                foreach (var step in await PlanAsync(campaign, batch, group.Key, cancellationToken))
                {
                    yield return step;
                }
            }
        }
    }

    /// <summary>Returns the IDs of the import's ticket types that were not edited and keep no valid ticket.</summary>
    /// <param name="countLeaving">Returns how many valid tickets are about to lose a type.</param>
    public async Task<string[]> ListUnusedTypesAsync(
        string campaign,
        RecordedImport import,
        Func<string, int> countLeaving,
        CancellationToken cancellationToken
    )
    {
        var rules = (await grains.GetEntryRulesGrain(campaign).GetAsync()).GetCurrent();
        var counts = await typeUsages.CountByTypeAsync(campaign, cancellationToken);
        var untouched = import
            .Settings.AddedTypes.Where(type => UndoRules.IsUntouched(type, rules))
            .Select(type => type.Id);
        return [.. untouched.Where(type => counts.GetValueOrDefault(type) <= countLeaving(type))];
    }

    /// <summary>Plans a batch. A ticket that an interrupted import never saved gets no step.</summary>
    internal async Task<UndoStep[]> PlanAsync(
        string campaign,
        Guid[] ids,
        bool wereAdded,
        CancellationToken cancellationToken
    )
    {
        if (!wereAdded)
        {
            return await PlanChangedAsync(campaign, ids, cancellationToken);
        }

        var found = await usages.ReadAsync(campaign, ids, cancellationToken);
        return
        [
            .. found.Values.Select(now => new UndoStep(
                now.Ticket.Id,
                UndoRules.DecideAdded(now),
                now.Ticket,
                Before: null
            )),
        ];
    }

    /// <summary>Returns the steps as they turned out. A ticket that has changed since the plan is kept.</summary>
    internal async Task<UndoStep[]> ApplyAsync(
        string campaign,
        Guid import,
        UndoStep[] steps,
        CancellationToken cancellationToken
    )
    {
        var toRemove = steps.Where(step => step.Outcome is UndoOutcome.Removed).Select(step => step.Ticket.Id).ToList();
        var removed = await deleter.DeleteAsync(campaign, toRemove, onlyIfUntouched: true, cancellationToken);
        var results = new UndoStep[steps.Length];
        await Parallel.ForAsync(0, steps.Length, Concurrency, async (index, _) =>
        {
            var step = steps[index];
            var isDone =
                step.Outcome is UndoOutcome.Removed
                    ? removed.Contains(step.Ticket.Id)
                    : await TryRevertAsync(step, cancellationToken);
            results[index] = isDone ? step : step with { Outcome = UndoOutcome.Edited };
        });

        var settled = results
            .Where(step => !step.IsKept)
            .Select(step => step.Before?.Usage)
            .OfType<TicketUsage>()
            .ToList();
        if (settled.Count > 0)
        {
            await journal.SettleAsync(import, settled, cancellationToken);
        }

        return results;
    }

    private async Task<UndoStep[]> PlanChangedAsync(string campaign, Guid[] ids, CancellationToken cancellationToken)
    {
        var found = await usages.ReadAsync(campaign, ids, cancellationToken);
        var withdrawn = found
            .Values.Where(now => now.BeforeImport?.Action is ImportAction.Revoke or ImportAction.Transfer)
            .Select(now => now.Ticket.Id)
            .ToList();

        // An interrupted transfer would otherwise look like a revocation, and finish after the undo.
        await FinishReplacementsAsync(campaign, withdrawn);
        await FinishReplacementsAsync(campaign, await usages.ListSuccessorsAsync(withdrawn, cancellationToken));
        var successors = await usages.ListSuccessorsAsync(withdrawn, cancellationToken);
        var later = await usages.ReadAsync(campaign, successors, cancellationToken);
        var replacements = later.Values.ToDictionary(usage => (usage.Ticket.TicketId, usage.Ticket.Ordinal));
        var formerSessions = await sessions.FindManyAsync(
            campaign,
            found.Values.Select(now => now.BeforeImport?.Usage.Ticket.SessionId),
            cancellationToken
        );
        var rules = (await grains.GetEntryRulesGrain(campaign).GetAsync()).GetCurrent();
        return [.. found.Values.Select(Plan).Select(step => UndoRules.KeepIfCalledOff(step, rules, formerSessions))];

        UndoStep Plan(TicketUsage now)
        {
            var replacement = FindReplacement(now);
            var outcome = UndoRules.DecideChanged(now, replacement, FindReplacement(replacement));
            return new(now.Ticket.Id, outcome, (replacement ?? now).Ticket, now.BeforeImport);
        }

        TicketUsage? FindReplacement(TicketUsage? usage) =>
            usage is null ? null : replacements.GetValueOrDefault((usage.Ticket.TicketId, usage.Ticket.Ordinal + 1));
    }

    private async Task FinishReplacementsAsync(string campaign, IEnumerable<Guid> certificates)
    {
        var requested = await ticketStore.ListReplacementRequestedAsync(certificates, CancellationToken.None);
        await Parallel.ForEachAsync(requested, Concurrency, async (id, _) =>
            await tickets.FinishReplacementAsync(campaign, id)
        );
    }

    private async Task<bool> TryRevertAsync(UndoStep step, CancellationToken cancellationToken)
    {
        var ticket = step.Ticket;
        return step switch
        {
            { Outcome: UndoOutcome.Restored, Before: { } before } => await tickets.RestoreAsync(
                UndoRules.GetValuesToRestore(before, ticket)
            ) is SaveCertificateStatus.Saved,
            { Outcome: UndoOutcome.Reissued, Before: { Action: ImportAction.Transfer } before } => await TryReturnAsync(
                ticket,
                UndoRules.GetValuesToRestore(before, ticket),
                cancellationToken
            ),
            { Outcome: UndoOutcome.Reissued } => await tickets.ReplaceAsync(ticket.Campaign, ticket.Id) is not null,
            _ => true,
        };
    }

    /// <summary>Transfers a ticket back, and deletes the imported holder's certificate.</summary>
    private async Task<bool> TryReturnAsync(
        CertificateInfo current,
        CertificateInfo former,
        CancellationToken cancellationToken
    )
    {
        if (await tickets.TransferBackAsync(current, former) is { Certificate: null })
        {
            return false;
        }

        await deleter.DeleteAsync(former.Campaign, [current.Id], onlyIfUntouched: false, cancellationToken);
        return true;
    }
}
