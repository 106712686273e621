using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Api.Permits;

/// <summary>Previews, runs and undoes imports of permits from spreadsheets.</summary>
internal sealed class PermitImportService(
    IGrainFactory grains,
    PermitRegister register,
    PermitNumbers permitNumbers,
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
                        bulk => SaveAsync(bulk, table, plan)
                    )
                );
            },
            static result => AuditWords.SavedAndRefused(result.Rows.Count(IsChange), result.RejectedRows.Count)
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

    private static bool IsChange(ImportRow row) => row.Outcome is ImportOutcome.New or ImportOutcome.Updated;

    private static bool IsWrite(PlannedPermit permit) => IsChange(permit.Row) && permit.SavedWithLine is null;

    private static ImportRow GetResult(PlannedPermit permit, Dictionary<int, ImportRow> saved) =>
        permit.SavedWithLine is { } line
            ? permit.Row.RejectIfProblem(saved[line].Problem)
            : saved[permit.Row.Source.Line];

    private async Task<ImportResult> SaveAsync(BulkWrite bulk, ImportTable table, PermitImportPlan plan)
    {
        var (id, size, isResumed) = await unfinished.BeginAsync(
            table.Rows.Count,
            plan.Permits.Count(IsWrite),
            CancellationToken.None
        );
        var saved = await bulk.CallEachAsync(plan.Permits, permit => SaveAsync(permit, id, size));
        var byLine = saved.ToDictionary(row => row.Source.Line);
        var rows = plan.Permits.Select(permit => GetResult(permit, byLine)).ToList();
        await RememberUnchangedAsync(bulk, plan);

        // A file that changes nothing is a repeat, and must not stand in the way of the first one's undo.
        var isRepeat = !isResumed && !rows.Exists(IsChange);
        if (!isRepeat)
        {
            await ConfirmUnchangedAsync(bulk, plan, id);
        }

        await unfinished.EndAsync(id, CancellationToken.None);
        return new ImportResult(table, rows) { Id = isRepeat ? null : id, Questions = plan.Questions };
    }

    private async Task<PermitImportPlan> PlanAsync(ImportTable table, CancellationToken cancellationToken)
    {
        var (mapped, details) = DetailColumns.MapKept(table, await officeDetails.ListAsync(cancellationToken));
        PermitOfficeService.Validate(details, "keep");
        var stored = await register
            .ReadManualAsync(cancellationToken)
            .Select(KnownPermit.From)
            .ToListAsync(cancellationToken);
        var sourceNumbers = await register.FindSourceNumbersAsync(PermitCells.ListNumbers(table), cancellationToken);
        var today = calendar.GetLocalDate(time.GetUtcNow());
        var kinds = await kindStore.ListAsync(cancellationToken);
        var plan = PermitImportPlanner.Plan(mapped, stored, sourceNumbers, ImmutableHashSet<int>.Empty, today, kinds);

        // Only a plan says which rows are new. Refusing some of them changes the warnings of the others.
        var retired = await retiredPermits.FindLinesAsync(plan, today, cancellationToken);
        return retired.Count == 0
            ? plan
            : PermitImportPlanner.Plan(mapped, stored, sourceNumbers, retired, today, kinds);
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

    /// <summary>Stores the baselines of unchanged permits, so that the next file is compared with this one.</summary>
    private async Task RememberUnchangedAsync(BulkWrite bulk, PermitImportPlan plan)
    {
        var permits = plan.Permits.Where(permit =>
            permit is { Row.Outcome: ImportOutcome.Unchanged, Baseline: not null }
        );
        await bulk.CallEachAsync(permits.ToList(), RememberAsync);

        async Task<string> RememberAsync(PlannedPermit permit)
        {
            var key = ManualPermits.GetKey(permit.Number!.Value);
            await grains.GetDossierGrain(key).SetBaselineAsync(permit.Entry, permit.Baseline!);
            return key;
        }
    }

    /// <summary>Keeps the undo of an earlier import from taking back what this one lists too (ADR 149).</summary>
    private async Task ConfirmUnchangedAsync(BulkWrite bulk, PermitImportPlan plan, Guid importId)
    {
        var unchanged = plan
            .Permits.Where(permit => permit is { Row.Outcome: ImportOutcome.Unchanged, Number: not null })
            .Select(permit => ManualPermits.GetKey(permit.Number!.Value));
        var undoable = await register.ListUndoableKeysAsync(CancellationToken.None);
        await bulk.CallEachAsync(unchanged.Intersect(undoable, StringComparer.Ordinal).ToList(), ConfirmAsync);

        async Task<string> ConfirmAsync(string key)
        {
            await grains.GetDossierGrain(key).ConfirmImportAsync(importId);
            return key;
        }
    }

    private async Task<ImportRow> SaveAsync(PlannedPermit permit, Guid importId, int importSize)
    {
        var row = permit.Row;
        if (!IsWrite(permit))
        {
            return row;
        }

        var command = new EnterPermit(
            permit.Entry,
            MayReplace: row.Outcome is ImportOutcome.Updated,
            importId,
            importSize
        )
        {
            OtherTerms = permit.OtherTerms,
            ReplacedTerms = permit.ReplacedTerms,
            IsNewHolder = permit.IsNewHolder,
            Baseline = permit.Baseline,
        };
        try
        {
            var number = permit.Number ?? await permitNumbers.AssignAsync(permit.Entry, CancellationToken.None);
            var status = await grains.GetDossierGrain(ManualPermits.GetKey(number)).EnterAsync(command);
            if (status is SaveDossierStatus.Unchanged)
            {
                return row with { Outcome = ImportOutcome.Unchanged };
            }

            var refusal = PermitProblems.FindRefusal(status);
            return refusal is null ? row : row.RejectIfProblem(new ImportProblem(refusal.Code, refusal.Title));
        }
        catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
        {
            return row.RejectIfProblem(
                new ImportProblem("not_stored", Translatable("This permit could not be stored."))
            );
        }
    }
}
