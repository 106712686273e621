using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Api.Permits;

/// <summary>Previews, runs and undoes imports of permits from spreadsheets.</summary>
internal sealed class PermitImportService(
    IGrainFactory grains,
    PermitRegister register,
    PermitCandidates candidates,
    PermitImportWriter writer,
    RetiredPermits retiredPermits,
    WorkCalendar calendar,
    OfficeDetailStore officeDetails,
    PermitKindStore kindStore,
    ImportMemory memory,
    UnfinishedPermitImports unfinished,
    BulkWriteSize writeSize,
    StaffActions actions,
    TimeProvider time
)
{
    /// <summary>An import that ran beside another would take it for an interrupted one, and count its rows too.</summary>
    private readonly FairQueue _imports = new(capacity: 1, maxQueued: 10);

    public static ImportTarget Target { get; } = new("permits");

    /// <summary>Returns the standard fields, one for each of the office's own details, and the kind.</summary>
    public async Task<IReadOnlyList<ImportField>> ListFieldsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Write);
        var details = await officeDetails.ListAsync(cancellationToken);
        return [.. PermitColumns.All, .. details.Select(DetailColumns.ToField), KindColumn.Field];
    }

    /// <remarks>It needs the scope for reading too, because it shows the stored values that would change.</remarks>
    public async Task<ImportResult> PreviewAsync(Caller caller, ImportTable table, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Write);
        var access = actions.Authorize(caller, PermitScopes.Read);
        var plan = await PlanAsync(table, cancellationToken);
        await access.RecordReadAsync(PermitAudit.PreviewImport);
        return new ImportResult(table, [.. plan.Permits.Select(permit => permit.Row)])
        {
            Questions = plan.Questions,
            ColumnReadings = ExportedPermitColumns.Find(table)?.DescribeReadings()
                ?? ImmutableDictionary<int, LocalizableText>.Empty,
        };
    }

    /// <summary>Stores the valid rows. The import continues if the caller disconnects.</summary>
    public Task<ImportResult> ImportPermitsAsync(Caller caller, ImportTable table, IProgress<int>? progress) =>
        actions.RunAsync(
            caller,
            PermitAudit.ImportPermits,
            PermitScopes.Write,
            about: "",
            async () =>
            {
                actions.Authorize(caller, PermitScopes.Read);
                using var turn = await _imports.TryAcquireAsync(
                    QueueCaller.ForAccount(caller.Id),
                    CancellationToken.None
                ) ?? throw new ProblemException(Problem.Busy);
                var earlier = await register.ListImportsAsync(CancellationToken.None);
                await RunningUndos.EnsureNoneAsync(earlier, grains.GetPermitUndoGrain);
                var plan = await PlanAsync(table, CancellationToken.None);
                plan.Questions.ThrowIfOpen();
                await officeDetails.ChangeAsync(
                    details => PermitOfficeService.Validate(DetailColumns.MapKept(table, details).Details, "keep"),
                    CancellationToken.None
                );
                await CreateKindsAsync(plan.NewKinds);

                await actions.RecordStartAsync(caller, PermitAudit.StartPermitImport, table.Rows.Count, about: "");
                ActorContext.SetOperation(ParentOperation.Import);
                return await BulkInterruptions.ExplainAsync(() =>
                    BulkWrite.RunAsync(
                        writeSize,
                        plan.Permits.Count,
                        saved => progress?.Report(saved),
                        bulk => writer.SaveAsync(bulk, table, plan)
                    )
                );
            },
            static result =>
                AuditWords.SavedAndRefused(result.Rows.Count(PermitImportWriter.IsChange), result.RejectedRows.Count)
        );

    public async Task<IReadOnlyList<UndoableImport>> ListImportsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Write);
        return await register.ListImportsAsync(cancellationToken);
    }

    /// <summary>Returns the permits that the undo of an import leaves, or has left, as they are.</summary>
    public async Task<IReadOnlyList<RegisteredPermit>> PreviewUndoAsync(
        Caller caller,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Write);
        await actions.Authorize(caller, PermitScopes.Read).RecordReadAsync(PermitAudit.PreviewUndo);
        return await register.ListKeptAsync(id, cancellationToken);
    }

    /// <summary>Undoes an import, and returns the number of permits that were deleted or restored.</summary>
    /// <remarks>The undo finishes even after a crash. A permit that staff correct meanwhile is counted too.</remarks>
    public async Task<int> UndoPermitImportAsync(Caller caller, Guid id, IProgress<WorkProgress>? progress = null)
    {
        var grain = grains.GetPermitUndoGrain(id);
        var total = await actions.RunAsync(
            caller,
            PermitAudit.UndoPermitImport,
            PermitScopes.Write,
            $"{id}",
            async () =>
            {
                var count = await register.CountUndoableAsync(id, CancellationToken.None);
                var keys = await register.ListImportedKeysAsync(id, CancellationToken.None);
                if (!keys.IsEmpty)
                {
                    await grain.StartAsync(keys.Length);
                }

                await unfinished.EndAsync(id, CancellationToken.None);
                await memory.ForgetAsync(Target, id);
                return count;
            }
        );
        if (total == 0)
        {
            return 0;
        }

        await WorkPolling.WaitUntilDoneAsync(grain.GetProgressAsync, progress);
        var remaining = await register.ListImportedKeysAsync(id, CancellationToken.None);
        return remaining.IsEmpty
            ? total
            : throw new InvalidOperationException($"The undo has left {remaining.Length} permits of the import.");
    }

    /// <summary>Returns the progress of an import's undo, or null if none is running.</summary>
    public async Task<WorkProgress?> FindUndoProgressAsync(Caller caller, Guid id)
    {
        actions.Authorize(caller, PermitScopes.Write);
        return await grains.GetPermitUndoGrain(id).FindProgressAsync();
    }

    private async Task<PermitImportPlan> PlanAsync(ImportTable table, CancellationToken cancellationToken)
    {
        var (mapped, details) = DetailColumns.MapKept(table, await officeDetails.ListAsync(cancellationToken));
        PermitOfficeService.Validate(details, "keep");
        var sourceNumbers = await register.FindSourceNumbersAsync(PermitCells.ListNumbers(table), cancellationToken);
        var today = calendar.GetLocalDate(time.GetUtcNow());
        var stored = await candidates.ListAsync(mapped, today, cancellationToken);
        var kinds = await kindStore.ListAsync(cancellationToken);

        // Only a plan says which rows are new. Refusing some of them changes the warnings of the others.
        HashSet<int> retired = [];
        return await PlanUnlessRetiredAsync() ?? Plan();

        PermitImportPlan Plan() => PermitImportPlanner.Plan(mapped, stored, sourceNumbers, retired, today, kinds);

        // The first plan ends with this function, so that two are never in memory together.
        async Task<PermitImportPlan?> PlanUnlessRetiredAsync()
        {
            var plan = Plan();
            retired = await retiredPermits.FindLinesAsync(plan, today, cancellationToken);
            return retired.Count == 0 ? plan : null;
        }
    }

    /// <summary>A kind that a colleague has created since the plan was made stays as it is.</summary>
    private async Task CreateKindsAsync(IReadOnlyList<PermitKind> created)
    {
        if (created.Count > 0)
        {
            await kindStore.ChangeAsync(
                kinds =>
                    created.Where(kind => kinds.Find(kind.Id) is null).Aggregate(kinds, PermitKindService.PutValid),
                CancellationToken.None
            );
        }
    }
}
