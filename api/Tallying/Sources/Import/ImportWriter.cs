using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Carries out an <see cref="ImportPlan"/> in batches, and records its progress.</summary>
internal sealed class ImportWriter(
    IGrainFactory grains,
    Tickets tickets,
    ImportBaselineStore baselineStore,
    ImportProgressStore progressStore,
    ImportJournal journal,
    CertificateSecrets secrets,
    ReplacementService replacements,
    CampaignActions actions
)
{
    private const int ProgressSteps = 20;
    private const int MaxConcurrentTransfers = 16;

    public async Task AddTicketTypesAsync(string slug, TicketType[] types)
    {
        var outcome = await grains.GetEntryRulesGrain(slug).ChangeAsync(new EntryRulesChange(TypesToAdd: types));
        if (EntryRulesProblems.FromStatus(outcome.Status) is { } problem)
        {
            throw new ProblemException(problem);
        }
    }

    /// <exception cref="ProblemException">An outage interrupted the import. The problem says what was saved.</exception>
    public async Task SaveRowsAsync(Caller caller, string slug, Guid id, ImportPlan plan, IProgress<int>? progress)
    {
        var import = await progressStore.StartAsync(slug, plan.Rows.Count, CancellationToken.None);
        var batchSize = Math.Clamp(plan.Rows.Count / ProgressSteps, BulkWriteSize.Small, BulkWriteSize.Large);
        var done = 0;
        try
        {
            foreach (var batch in plan.Rows.Chunk(batchSize))
            {
                await journal.RecordAsync(slug, id, batch, plan.Baselines);
                var issued = await SaveAsync(slug, batch, plan.Baselines);
                await TransferAndRevokeAsync(caller, slug, batch);

                // If this write is lost, the tickets agree with the file, so the next import only repeats it.
                var saved = batch.Where(HasTicketAfterImport).Except(issued);
                await baselineStore.SaveAsync(plan.Baselines.GetChanges(saved), CancellationToken.None);
                await progressStore.UpdateAsync(slug, import, done + batch.Length, CancellationToken.None);
                done += batch.Length;
                progress?.Report(done);
            }

            await journal.FinishAsync(slug, id);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            var detail = Translatable(
                "An outage interrupted the import. Rows saved: {done} of {total}. Import the same file again to "
                    + "continue. No attendee gets a second ticket.",
                done,
                plan.Rows.Count
            );
            throw new ProblemException(
                Problem.Unavailable,
                detail,
                ("processedRows", done),
                ("rowCount", plan.Rows.Count)
            )
            {
                Cause = exception,
            };
        }
    }

    private static bool HasTicketAfterImport(PersonRow row) =>
        row.Result.Outcome
            is ImportOutcome.New
                or ImportOutcome.Updated
                or ImportOutcome.Transferred
                or ImportOutcome.Unchanged
                or ImportOutcome.Blocked;

    /// <summary>Creates and updates tickets. Returns the rows whose baselines were stored with their tickets.</summary>
    private async Task<List<PersonRow>> SaveAsync(string slug, PersonRow[] rows, ImportBaselines baselines)
    {
        var newBaselines = baselines.GetChanges(rows.Where(row => row.Result.Outcome is ImportOutcome.New));
        var added = new List<(PersonRow Row, NewTicket Ticket)>();
        var changed = new List<(PersonRow Row, TicketEdit Edit)>();
        foreach (var row in rows.Where(ChangesItsTicket))
        {
            var body = row.ToCertificateBody();
            if (body.ListErrors().FirstOrDefault() is { } error)
            {
                row.Result = row.Result.RejectIfProblem(new(Problem.Invalid.Code, error));
                continue;
            }

            var edit = await body.ToEditAsync(slug, secrets, row.ExistingCertificate?.Content);
            if (row.ExistingCertificate is not null)
            {
                changed.Add((row, edit));
                continue;
            }

            var ticket = new NewTicket(row.CertificateId, edit)
            {
                OpeningEntries = body.OpeningEntries,
                ImportBaseline = newBaselines.GetValueOrDefault(row.CertificateId),
            };
            added.Add((row, ticket));
        }

        var issued = await IssueAsync(slug, added);
        await FanOut.ForEachByKeyAsync(
            changed.ToAsyncEnumerable(),
            change => change.Row.CertificateId,
            FanOut.DefaultLimit,
            async change =>
                RejectIfRefused(change.Row, await tickets.ChangeAsync(slug, change.Row.CertificateId, change.Edit)),
            CancellationToken.None
        );
        return issued;
    }

    private async Task<List<PersonRow>> IssueAsync(string slug, List<(PersonRow Row, NewTicket Ticket)> added)
    {
        var outcomes = await tickets.IssueAsync(slug, added.ConvertAll(item => item.Ticket), CancellationToken.None);
        var withBaseline = new List<PersonRow>();
        foreach (var ((row, _), outcome) in added.Zip(outcomes))
        {
            RejectIfRefused(row, outcome);
            if (outcome.IsBaselineStored)
            {
                withBaseline.Add(row);
            }
        }

        return withBaseline;
    }

    private static void RejectIfRefused(PersonRow row, SaveCertificateOutcome outcome)
    {
        if (TallyProblems.FromOutcome(outcome) is { } refusal)
        {
            var problem = PersonRowProblems.FindSaveProblem(refusal.Code) ?? new(refusal.Code, refusal.Title);
            row.Result = row.Result.RejectIfProblem(problem);
        }
    }

    private static bool ChangesItsTicket(PersonRow row) =>
        row.Result.Outcome is ImportOutcome.New or ImportOutcome.Updated or ImportOutcome.Blocked;

    private async Task TransferAndRevokeAsync(Caller caller, string slug, PersonRow[] rows)
    {
        await Parallel.ForEachAsync(
            rows.Where(row => row.Result.Outcome is ImportOutcome.Transferred),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentTransfers },
            async (row, _) => await TransferAsync(caller, slug, row)
        );

        foreach (var row in rows.Where(row => row.Result.Outcome is ImportOutcome.Revoked))
        {
            await actions.RunAsync(
                caller,
                slug,
                Needs.Write | Needs.AnyState,
                $"{row.CertificateId}",
                _ => tickets.RevokeAsync(slug, row.CertificateId),
                action: "Revoke"
            );
        }
    }

    private async Task TransferAsync(Caller caller, string slug, PersonRow row)
    {
        var body = row.ToCertificateBody();
        if (body.ListErrors().FirstOrDefault() is { } error)
        {
            row.Result = row.Result.RejectIfProblem(new(Problem.Invalid.Code, error));
            return;
        }

        var edit = await body.ToEditAsync(slug, secrets, row.ExistingCertificate!.Content);
        var newHolder = edit with { Barcodes = row.ListedBarcodes };
        try
        {
            row.CertificateId = await replacements.TransferCertificateAsync(caller, slug, row.CertificateId, newHolder);
        }
        catch (ProblemException exception)
            when (PersonRowProblems.FindSaveProblem(exception.Problem.Code) is { } problem)
        {
            row.Result = row.Result.RejectIfProblem(problem);
        }
    }
}
