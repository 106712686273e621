namespace Actors.Api.Tallying.Sources;

/// <summary>Undoes a campaign's latest import, and shows the consequences first.</summary>
internal sealed class ImportUndoService(
    IGrainFactory grains,
    ImportJournalStore journal,
    TicketUndoer undoer,
    TicketUsageStore usages,
    GuessableBarcodeService guessable,
    ImportMemory memory,
    BulkLimiter limiter,
    CampaignActions actions
)
{
    public static readonly Problem NotUndoable = new(
        "import_not_undoable",
        409,
        Translatable("Only the latest import that changed something can be undone, and only for a week.")
    );

    public async Task<LatestImport?> FindLatestAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
        if (await journal.FindAsync(slug, cancellationToken) is not { } import)
        {
            return null;
        }

        var expiresAt = import.StartedAt.AddDays(ImportJournalStore.RetentionDays);
        return new(
            import.Id,
            import.StartedAt,
            expiresAt,
            import.State is not ImportState.Applied,
            import.State is ImportState.Undone
        );
    }

    public async Task<UndoReport> PreviewUndoAsync(
        Caller caller,
        string slug,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var import = await GetUndoableAsync(access, id, cancellationToken);
        using var lease = await limiter.AcquireAsync(caller, rows: 0, cancellationToken);
        await access.RecordReadAsync();
        var totals = new UndoTotals(caller.HasScope(TallyScopes.Read, slug));
        await foreach (var steps in undoer.PlanAsync(slug, id, cancellationToken))
        {
            Array.ForEach(steps, totals.Add);
        }

        var unusedTypes = await ListUnusedTypesAsync(slug, import, totals.CountLeaving, cancellationToken);
        return await CreateReportAsync(caller, slug, import, totals, unusedTypes);
    }

    /// <summary>Undoes the import. It continues if the caller disconnects, and can be repeated.</summary>
    /// <param name="progress">Receives the number of tickets processed so far.</param>
    public Task<UndoReport> UndoImportAsync(Caller caller, string slug, Guid id, IProgress<int>? progress) =>
        actions.RunAsync(caller, slug, Needs.Write | Needs.LateCheck, $"{id}", async access =>
        {
            using var lease = await limiter.AcquireAsync(caller, rows: 0, CancellationToken.None);
            try
            {
                return await UndoAsync(access, id, progress);
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                throw new ProblemException(
                    Problem.Unavailable,
                    Translatable("An outage interrupted the undo. Repeat it to continue.")
                )
                {
                    Cause = exception,
                };
            }
        });

    private async Task<UndoReport> UndoAsync(CampaignAccess access, Guid id, IProgress<int>? progress)
    {
        var caller = access.Caller;
        var slug = access.Slug;
        var import = await GetUndoableAsync(access, id, CancellationToken.None);
        await journal.SetStateAsync(id, ImportState.Undoing, CancellationToken.None);
        var totals = new UndoTotals(caller.HasScope(TallyScopes.Read, slug));
        await foreach (var steps in undoer.PlanAsync(slug, id, CancellationToken.None))
        {
            // A later import relies on the tickets that it has found.
            await GetUndoableAsync(access, id, CancellationToken.None);
            Array.ForEach(await undoer.ApplyAsync(slug, id, steps, CancellationToken.None), totals.Add);
            progress?.Report(totals.Processed);
        }

        var unusedTypes = await ListUnusedTypesAsync(slug, import, countLeaving: _ => 0, CancellationToken.None);
        var report = await CreateReportAsync(caller, slug, import, totals, unusedTypes);
        if (unusedTypes.Length > 0)
        {
            await grains.GetEntryRulesGrain(slug).ChangeAsync(new EntryRulesChange(TypesToRemove: unusedTypes));
        }

        if (report.RestoresBarcodeSetting is true)
        {
            await guessable.SetCheckedOfflineAsync(caller, slug, import.Settings.WasCheckedOffline is true);
        }

        await memory.ForgetAsync(slug, id);
        await journal.SetStateAsync(id, ImportState.Undone, CancellationToken.None);
        return report;
    }

    private async Task<RecordedImport> GetUndoableAsync(
        CampaignAccess access,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Needs.Exists | Needs.Editable);
        var latest = await journal.FindAsync(access.Slug, cancellationToken);
        return latest?.Id == id ? latest : throw new ProblemException(NotUndoable);
    }

    private async Task<string[]> ListUnusedTypesAsync(
        string slug,
        RecordedImport import,
        Func<string, int> countLeaving,
        CancellationToken cancellationToken
    )
    {
        var rules = await GetRulesAsync(slug);
        var counts = await usages.CountByTypeAsync(slug, cancellationToken);
        var untouched = import
            .Settings.AddedTypes.Where(type => UndoRules.IsUntouched(type, rules))
            .Select(type => type.Id);
        return [.. untouched.Where(type => counts.GetValueOrDefault(type) <= countLeaving(type))];
    }

    private async Task<UndoReport> CreateReportAsync(
        Caller caller,
        string slug,
        RecordedImport import,
        UndoTotals totals,
        string[] unusedTypes
    )
    {
        var namesByRemoval = (await GetRulesAsync(slug))
            .Types.IntersectBy(import.Settings.AddedTypes.Select(type => type.Id), type => type.Id)
            .ToLookup(type => unusedTypes.Contains(type.Id), type => type.Name ?? type.Id);
        var isSettingChanged =
            import is { State: not ImportState.Undone, Settings.WasCheckedOffline: { } wasOffline }
            && wasOffline != await guessable.IsCheckedOfflineAsync(slug);
        return new(
            totals.Count(UndoOutcome.Removed),
            totals.Count(UndoOutcome.Restored),
            totals.Count(UndoOutcome.Reissued),
            new(totals.Kept, totals.Kept.Count),
            [.. namesByRemoval[true]],
            [.. namesByRemoval[false]],
            isSettingChanged ? caller.HasScope(TallyScopes.Admin, slug) : null
        );
    }

    private async Task<EntryRules> GetRulesAsync(string slug) =>
        (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
}
