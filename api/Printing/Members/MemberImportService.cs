using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Api.Printing;

/// <summary>Previews, runs and undoes imports of members from spreadsheets.</summary>
internal sealed class MemberImportService(
    IGrainFactory grains,
    MemberImportStore imports,
    ImportMemory memory,
    PollCache cache,
    StaffActions actions,
    PublicOptions organisation,
    TimeProvider time
)
{
    /// <summary>Listing compares the whole journal with the members, so a longer journal is polled less often.</summary>
    private static readonly TimeSpan s_cacheTimePerChange = TimeSpan.FromMilliseconds(0.3);

    public static ImportTarget Target { get; } = new("members");

    private DateOnly Today => DateOnly.FromDateTime(organisation.Zone.ToLocalTime(time.GetUtcNow()));

    /// <summary>Returns what an import would do. Nothing is stored.</summary>
    public async Task<ImportResult> PreviewAsync(Caller caller, ImportTable table, CancellationToken cancellationToken)
    {
        // The preview shows the stored names and numbers of the members that the file changes or omits.
        await actions.Authorize(caller, PrintScopes.UserUpdate).RecordReadAsync(PrintAudit.PreviewImport);
        var plan = MemberImportPlanner.Plan(table, await imports.LoadKnownAsync(table, cancellationToken), Today);
        return ToResult(table, plan);
    }

    /// <summary>Stores the valid rows in batches. The import continues if the caller disconnects.</summary>
    public async Task<ImportResult> ImportAsync(Caller caller, ImportTable table, IProgress<int>? progress)
    {
        Authorize(caller);
        var earlier = await imports.ListIdsAsync(CancellationToken.None);
        await RunningUndos.EnsureNoneAsync(earlier, grains.GetMemberUndoGrain);
        var plan = MemberImportPlanner.Plan(table, await imports.LoadKnownAsync(table, CancellationToken.None), Today);
        plan.Questions.ThrowIfOpen();

        await actions.RecordStartAsync(caller, PrintAudit.StartMemberImport, table.Rows.Count, about: "");

        // New groups, changed limits and removals have audit events of their own, which share the import's outcome.
        var listed = plan.ListedIds.Count + plan.Changes.Count(change => change.Old is null);
        var limited = plan.Changes.Count(change => change.ChangesLimit);
        var removed = plan.Changes.Count(change => change is { New: null, IsMerge: false });
        var newGroups = string.Join(", ", plan.Groups.Where(group => group.Id < 0).Select(group => group.Name));
        var save = WithAudit(PrintAudit.ImportMembers, PrintAuditWords.Members(listed), () =>
            SaveAsync(plan, progress)
        );
        save = newGroups.Length > 0 ? WithAudit(PrintAudit.AddGroup, ColumnText.Truncate(newGroups), save) : save;
        save = limited > 0 ? WithAudit(PrintAudit.SetMemberLimits, PrintAuditWords.Members(limited), save) : save;
        save = removed > 0 ? WithAudit(PrintAudit.RemoveUnusedMembers, PrintAuditWords.Members(removed), save) : save;
        return ToResult(table, plan) with { Id = await save() };

        Func<Task<Guid?>> WithAudit(AuditAction action, AuditDetails about, Func<Task<Guid?>> operation) =>
            () => actions.RunAsync(caller, action, PrintScopes.UserCreate, about, operation);
    }

    public async Task<UnfinishedMemberImport?> FindUnfinishedAsync(Caller caller, CancellationToken cancellationToken)
    {
        Authorize(caller);
        return await imports.FindUnfinishedAsync(cancellationToken);
    }

    public async Task<IReadOnlyList<UndoableImport>> ListImportsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        Authorize(caller);
        return await cache.ReadAsync<ImmutableArray<UndoableImport>>(
            caller,
            Target,
            list =>
                PollCache.DefaultLifetime
                + (s_cacheTimePerChange * list.Sum(import => import.Count + import.KeptCount)),
            token => imports.ListAsync(token).AsTask(),
            cancellationToken
        );
    }

    /// <summary>Names the members that the undo of an import leaves, or has left, as they are.</summary>
    public async Task<IReadOnlyList<string>> PreviewUndoAsync(
        Caller caller,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        Authorize(caller);
        await actions.Authorize(caller, PrintScopes.UserUpdate).RecordReadAsync(PrintAudit.PreviewUndo);
        return await imports.ListKeptAsync(id, cancellationToken);
    }

    /// <summary>Undoes an import, and returns the number of members that were removed or restored.</summary>
    /// <remarks>The undo finishes even after a crash. A member whom staff edit meanwhile is counted too.</remarks>
    public async Task<int> UndoMemberImportAsync(Caller caller, Guid id, IProgress<WorkProgress>? progress = null)
    {
        var grain = grains.GetMemberUndoGrain(id);
        var total = await actions.RunAsync(
            caller,
            PrintAudit.UndoMemberImport,
            PrintScopes.UserDelete,
            $"{id}",
            async () =>
            {
                Authorize(caller);
                var units = await imports.ListUndoableUnitsAsync(id, CancellationToken.None);
                if (!units.IsEmpty)
                {
                    await grain.StartAsync(units.Length);
                }

                await memory.ForgetAsync(Target, id);
                return units.Length;
            }
        );
        if (total > 0)
        {
            await WorkPolling.WaitUntilDoneAsync(grain.GetProgressAsync, progress);
            cache.Invalidate(caller);
        }

        return total;
    }

    /// <summary>Returns the progress of an import's undo, or null if none is running.</summary>
    public async Task<WorkProgress?> FindUndoProgressAsync(Caller caller, Guid id)
    {
        Authorize(caller);
        return await grains.GetMemberUndoGrain(id).FindProgressAsync();
    }

    private static ImportResult ToResult(ImportTable table, MemberImportPlan plan) =>
        new(table, plan.Rows) { Questions = plan.Questions, BlockedWithoutRow = plan.BlockedWithoutRow };

    private void Authorize(Caller caller)
    {
        actions.Authorize(caller, PrintScopes.UserCreate);
        actions.Authorize(caller, PrintScopes.UserUpdate);
        actions.Authorize(caller, PrintScopes.UserDelete);
    }

    /// <returns>The ID with which the import can be undone, or null if it changed nothing.</returns>
    private async Task<Guid?> SaveAsync(MemberImportPlan plan, IProgress<int>? progress)
    {
        var id = await imports.FindInterruptedAsync(plan, CancellationToken.None) ?? Guid.NewGuid();
        if (
            await BulkInterruptions.ExplainAsync(() =>
                imports.SaveAsync(id, plan, ReportAsRows, CancellationToken.None)
            )
        )
        {
            return plan.Changes.Count > 0 ? id : null;
        }

        throw new ProblemException(
            Problem.Conflict,
            Translatable(
                "The import stopped because the list of members changed. Import the same file again to continue."
            )
        );

        void ReportAsRows(int saved) => progress?.Report((int)((long)plan.Rows.Count * saved / plan.Changes.Count));
    }
}
