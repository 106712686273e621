using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Api.Permits;

/// <summary>Carries out the plan of an import, in the order of the permits' numbers.</summary>
internal sealed class PermitImportWriter(
    PermitBatchWriter batches,
    PermitNumbers permitNumbers,
    UnfinishedPermitImports unfinished
)
{
    private static readonly ImportProblem s_notStored = new(
        "not_stored",
        Translatable("This permit could not be stored.")
    );

    public static bool IsChange(ImportRow row) => row.Outcome is ImportOutcome.New or ImportOutcome.Updated;

    public async Task<ImportResult> SaveAsync(BulkWrite bulk, ImportTable table, PermitImportPlan plan)
    {
        var writes = plan.Permits.Where(permit => IsChange(permit.Row) && permit.SavedWithLine is null).ToList();
        var import = await unfinished.BeginAsync(table.Rows.Count, writes.Count, CancellationToken.None);
        bulk.ReportSaved(plan.Permits.Count - writes.Count);
        var unplanned = await EnterAsync(bulk, writes, import);
        var rows = plan.Permits.Select(permit => GetResult(permit, unplanned)).ToList();

        // The next file is compared with this one, also where it changes nothing.
        var unchanged = plan
            .Permits.Where(permit => permit is { Row.Outcome: ImportOutcome.Unchanged, Number: not null })
            .OrderBy(permit => permit.Number)
            .ToList();
        await batches.SetBaselinesAsync(
            unchanged
                .Where(permit => permit.Baseline is not null)
                .Select(permit => (GetKey(permit), permit.Entry, permit.Baseline!))
        );

        // A file that changes nothing is a repeat, and must not stand in the way of the first one's undo. Any other
        // keeps the undo of an earlier import from taking back what it lists too.
        var isRepeat = !import.IsResumed && !rows.Exists(IsChange);
        if (!isRepeat)
        {
            await batches.ConfirmImportAsync(unchanged.DistinctBy(permit => permit.Number).Select(GetKey), import.Id);
        }

        await unfinished.EndAsync(import.Id, CancellationToken.None);
        return new ImportResult(table, rows) { Id = isRepeat ? null : import.Id, Questions = plan.Questions };
    }

    private static string GetKey(PlannedPermit permit) => ManualPermits.GetKey(permit.Number!.Value);

    private static ImportRow GetResult(PlannedPermit permit, Dictionary<int, ImportRow> unplanned) =>
        permit.SavedWithLine is { } line
            ? permit.Row.RejectIfProblem(unplanned.GetValueOrDefault(line)?.Problem)
            : unplanned.GetValueOrDefault(permit.Row.Source.Line, permit.Row);

    private static EnterPermit CreateCommand(PlannedPermit permit, StartedPermitImport import) =>
        new(permit.Entry, MayReplace: permit.Row.Outcome is ImportOutcome.Updated, import.Id, import.Size)
        {
            OtherTerms = permit.OtherTerms,
            ReplacedTerms = permit.ReplacedTerms,
            IsNewHolder = permit.IsNewHolder,
            Baseline = permit.Baseline,
        };

    private static ImportRow Describe(ImportRow row, SaveDossierStatus? status) =>
        status switch
        {
            null => row.RejectIfProblem(s_notStored),
            SaveDossierStatus.Unchanged => row with { Outcome = ImportOutcome.Unchanged },
            { } other when PermitProblems.FindRefusal(other) is { } refusal => row.RejectIfProblem(
                new ImportProblem(refusal.Code, refusal.Title)
            ),
            _ => row,
        };

    /// <summary>Returns the rows that were not saved as planned, by line.</summary>
    private async Task<Dictionary<int, ImportRow>> EnterAsync(
        BulkWrite bulk,
        List<PlannedPermit> writes,
        StartedPermitImport import
    )
    {
        var numbers = await permitNumbers.AssignAllAsync(writes, CancellationToken.None);
        var ordered = writes
            .Zip(numbers, (permit, number) => (Permit: permit, Number: number))
            .OrderBy(item => item.Number)
            .ToList();
        var unplanned = new Dictionary<int, ImportRow>();
        await bulk.WriteAsync(ordered, async batch =>
        {
            var statuses = await batches.EnterAsync(
                batch.Select(item => (ManualPermits.GetKey(item.Number), CreateCommand(item.Permit, import)))
            );
            foreach (
                var (item, status) in batch.Zip(statuses).Where(pair => pair.Second is not SaveDossierStatus.Saved)
            )
            {
                unplanned[item.Permit.Row.Source.Line] = Describe(item.Permit.Row, status);
            }
        });
        return unplanned;
    }
}
