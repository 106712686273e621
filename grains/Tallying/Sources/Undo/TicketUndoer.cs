using System.Runtime.CompilerServices;

namespace Actors.Tallying.Sources;

/// <summary>Plans and carries out the undo of an import, one batch of tickets at a time.</summary>
public sealed class TicketUndoer(
    Tickets tickets,
    ImportJournalStore journal,
    TicketUsageStore usages,
    TicketDeleter deleter,
    CertificateSecrets secrets
)
{
    private const int BatchSize = 200;

    private static readonly ParallelOptions s_parallel = new() { MaxDegreeOfParallelism = FanOut.DefaultLimit };

    /// <summary>Plans each batch when it is asked for. Added tickets come first, which frees their barcodes.</summary>
    public async IAsyncEnumerable<UndoStep[]> PlanAsync(
        string campaign,
        Guid import,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var added = await journal.ListAddedAsync(import, cancellationToken);
        foreach (var batch in added.Chunk(BatchSize))
        {
            var found = await usages.ReadAsync(campaign, batch, cancellationToken);
            yield return
            [
                .. found.Values.Select(now => new UndoStep(UndoRules.DecideAdded(now), now.Ticket, Before: null)),
            ];
        }

        var changed = await journal.ListChangedAsync(import, cancellationToken);
        foreach (var batch in changed.Except(added).Chunk(BatchSize))
        {
            yield return await PlanChangedAsync(campaign, batch, cancellationToken);
        }
    }

    /// <summary>Returns the steps as they turned out. A ticket that has changed since the plan is kept.</summary>
    public async Task<UndoStep[]> ApplyAsync(
        string campaign,
        Guid import,
        UndoStep[] steps,
        CancellationToken cancellationToken
    )
    {
        var toRemove = steps.Where(step => step.Outcome is UndoOutcome.Removed).Select(step => step.Ticket.Id).ToList();
        var removed = await deleter.DeleteAsync(campaign, toRemove, UndoRules.FirstRevision, cancellationToken);
        var results = new UndoStep[steps.Length];
        await Parallel.ForAsync(0, steps.Length, s_parallel, async (index, _) =>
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
        var secret = await secrets.FindAsync(campaign)
            ?? throw new InvalidOperationException($"Campaign {campaign} does not exist.");
        var found = await usages.ReadAsync(campaign, ids, cancellationToken);
        var withdrawn = found
            .Values.Where(now => now.BeforeImport?.Action is ImportAction.Revoke or ImportAction.Transfer)
            .SelectMany(now => new[] { now.Ticket.Id, secret.GetReplacementId(now.Ticket.Id) })
            .ToList();

        // An interrupted transfer would otherwise look like a revocation, and finish after the undo.
        await Parallel.ForEachAsync(withdrawn, s_parallel, async (id, _) =>
            await tickets.FinishReplacementAsync(campaign, id)
        );
        var replacements = await usages.ReadAsync(
            campaign,
            withdrawn.Select(secret.GetReplacementId),
            cancellationToken
        );
        return [.. found.Values.Select(Plan)];

        UndoStep Plan(TicketUsage now)
        {
            var replacement = FindReplacement(now);
            var outcome = UndoRules.DecideChanged(now, replacement, FindReplacement(replacement));
            return new(outcome, (replacement ?? now).Ticket, now.BeforeImport);
        }

        TicketUsage? FindReplacement(TicketUsage? usage) =>
            usage is null ? null : replacements.GetValueOrDefault(secret.GetReplacementId(usage.Ticket.Id));
    }

    private async Task<bool> TryRevertAsync(UndoStep step, CancellationToken cancellationToken)
    {
        var ticket = step.Ticket;
        return step switch
        {
            { Outcome: UndoOutcome.Restored, Before.Usage.Ticket: var former } => await tickets.RestoreAsync(former)
                is SaveCertificateStatus.Saved,
            { Outcome: UndoOutcome.Reissued, Before: { Action: ImportAction.Transfer, Usage.Ticket: var former } } =>
                await TryReturnAsync(ticket, former, cancellationToken),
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
        if (await tickets.TransferBackAsync(current, former) is not { Certificate: { } returned })
        {
            return false;
        }

        await journal.SaveReturnAsync(former.Id, returned.Id, cancellationToken);
        await deleter.DeleteAsync(former.Campaign, [current.Id], unusedRevision: null, cancellationToken);
        return true;
    }
}
