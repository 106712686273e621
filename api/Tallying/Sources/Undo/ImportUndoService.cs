using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Undoes a campaign's latest import, and shows the consequences first.</summary>
internal sealed class ImportUndoService(
    IGrainFactory grains,
    ImportJournalStore journal,
    TicketUndoer undoer,
    BulkActionClient client,
    EventSessionStore sessions,
    GuessableBarcodeService guessable,
    PlaceForecastService places,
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
        if (
            await grains.GetCampaignGrain(slug).GetAsync() is { Lifecycle.PostponedUntil: { } keptUntil }
            && keptUntil > expiresAt
        )
        {
            expiresAt = keptUntil;
        }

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
        await access.RecordReadAsync(TallyAudit.PreviewUndo);
        var items = new List<BulkItem>();
        var leaving = new Dictionary<string, int>(StringComparer.Ordinal);
        var changes = new List<(PlaceUse? Before, PlaceUse? After)>();
        await foreach (var step in undoer.PlanAllAsync(slug, id, cancellationToken))
        {
            items.Add(step.ToItem());
            var (current, restored) = step.GetChange();
            changes.Add((PlaceUse.Of(current), PlaceUse.Of(restored)));
            if (step.FindLostType() is { } type)
            {
                leaving[type] = leaving.GetValueOrDefault(type) + 1;
            }
        }

        var unusedTypes = await undoer.ListUnusedTypesAsync(
            slug,
            import,
            type => leaving.GetValueOrDefault(type),
            cancellationToken
        );
        var report = await CreateReportAsync(access, await DescribeAsync(access, import), items, type =>
            unusedTypes.Contains(type)
        );

        // Other people may have taken the places that the import freed.
        var shortages = await places.ListShortagesAsync(slug, changes, cancellationToken);
        return report with { Overbooked = await ListOverbookedAsync(slug, shortages), Shortages = shortages };
    }

    /// <summary>Undoes the import and waits for the result. The undo finishes even after a crash.</summary>
    public async Task<UndoReport> UndoImportAsync(
        Caller caller,
        string slug,
        Guid id,
        IProgress<WorkProgress>? progress
    )
    {
        var (access, action) = await actions.RunAsync(
            caller,
            TallyAudit.UndoImport,
            slug,
            Needs.Write | Needs.LateCheck,
            $"{id}",
            async granted => (granted, await StartAsync(granted, id))
        );
        return await WaitAsync(access, action, progress);
    }

    /// <summary>Returns the report of a finished undo that another request has started.</summary>
    public async Task<UndoReport> GetReportAsync(Caller caller, BulkAction action) =>
        await WaitAsync(await actions.AuthorizeAsync(caller, action.Campaign, Needs.Write), action, progress: null);

    private async Task<BulkAction> StartAsync(CampaignAccess access, Guid id)
    {
        var slug = access.Slug;
        using var lease = await limiter.AcquireAsync(access.Caller, rows: 0, CancellationToken.None);
        var import = await DescribeAsync(access, await GetUndoableAsync(access, id, CancellationToken.None));

        // The new state stops an import that is still running, so it is stored before the tickets are listed.
        await journal.SetStateAsync(id, ImportState.Undoing, CancellationToken.None);
        await memory.ForgetAsync(PeopleImport.GetTarget(slug), id);
        var items = await undoer.ListTicketsAsync(id, CancellationToken.None);
        var command = new BulkCommand(BulkActionKind.UndoImport, Import: import);
        return await client.StartAsync(
            slug,
            command,
            items,
            import.RestoresBarcodeSetting is true ? AuditSettingAsync : null
        );

        Task AuditSettingAsync() =>
            actions.RunAsync(access.Caller, TallyAudit.SaveCampaign, slug, Needs.Admin | Needs.AnyState, _ =>
                Task.FromResult(true)
            );
    }

    private async Task<UndoReport> WaitAsync(
        CampaignAccess access,
        BulkAction action,
        IProgress<WorkProgress>? progress
    )
    {
        var import = action.Command.Import!;
        var items = await client.WaitAsync(access, action, progress);
        if (items.Exists(item => item.Outcome is BulkOutcome.Pending))
        {
            // The undo has stopped early. This throws the reason.
            await GetUndoableAsync(access, import.Id, CancellationToken.None);
        }

        await client.DismissOrThrowAsync(action, items);
        var rules = await GetRulesAsync(access.Slug);
        return await CreateReportAsync(access, import, items, type => rules.FindType(type) is null);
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

    private async Task<ImportToUndo> DescribeAsync(CampaignAccess access, RecordedImport import)
    {
        var addedTypes = (await GetRulesAsync(access.Slug))
            .Types.IntersectBy(import.Settings.AddedTypes.Select(type => type.Id), type => type.Id)
            .Select(type => new TextPair(type.Id, type.Name ?? type.Id));
        var isSettingChanged =
            import is { State: not ImportState.Undone, Settings.WasCheckedOffline: { } wasOffline }
            && wasOffline != await guessable.IsCheckedOfflineAsync(access.Slug);
        return new(
            import.Id,
            [.. addedTypes],
            isSettingChanged ? access.Caller.HasScope(TallyScopes.Admin, access.Slug) : null
        );
    }

    private async Task<UndoReport> CreateReportAsync(
        CampaignAccess access,
        ImportToUndo import,
        List<BulkItem> items,
        Func<string, bool> isTypeRemoved
    )
    {
        var kept = items.FindAll(item => item.Outcome is BulkOutcome.Refused);
        var tickets = access.Caller.HasScope(TallyScopes.Read, access.Slug)
            ? await client.ReadTicketsAsync(
                access.Slug,
                kept.Select(item => item.Replacement ?? item.Certificate),
                CancellationToken.None
            )
            : [];
        var sessionIds = tickets.Values.Select(ticket => ticket.SessionId);
        var found = await sessions.FindManyAsync(access.Slug, sessionIds, CancellationToken.None);
        var timeZone = TimeZones.Find((await GetRulesAsync(access.Slug)).Event.TimeZone);
        var typesByRemoval = import.AddedTypes.ToLookup(type => isTypeRemoved(type.Key), type => type.Value);
        return new(
            items.Count(item => item.Undo is UndoOutcome.Removed),
            items.Count(item => item.Undo is UndoOutcome.Restored),
            items.Count(item => item.Undo is UndoOutcome.Reissued),
            new(kept.ConvertAll(item => KeptTicket.From(item, tickets, found, timeZone)), kept.Count),
            [.. typesByRemoval[true]],
            [.. typesByRemoval[false]],
            import.RestoresBarcodeSetting
        );
    }

    private async Task<List<OverbookedSession>> ListOverbookedAsync(string slug, IReadOnlyList<PlaceShortage> shortages)
    {
        var timeZone = TimeZones.Find((await GetRulesAsync(slug)).Event.TimeZone);
        List<OverbookedSession> overbooked = [];
        foreach (var shortage in shortages)
        {
            if (shortage is { Session: { } session, Type: null })
            {
                overbooked.Add(new(session.Id, SessionTexts.FormatCell(session, timeZone), shortage.Excess));
            }
        }

        return overbooked;
    }

    private async Task<EntryRules> GetRulesAsync(string slug) =>
        (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
}
