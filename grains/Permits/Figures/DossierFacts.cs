using Actors.Privacy;

namespace Actors.Permits;

/// <summary>
/// Builds the statements with which <see cref="DossierStore"/> keeps the totals, in its own transactions.
/// </summary>
internal sealed class DossierFacts(Totals totals)
{
    private readonly FigureRules _rules = new(totals.GetDay);

    /// <summary>Keeps the name of a record's department.</summary>
    public static SqlStatement NameDepartment(Dossier record) =>
        record.Group.Label.Length == 0 || FigureRules.IsSample(record)
            ? SqlStatement.None
            : Totals.Name(PermitMeasures.Departments, record.Group.Id, record.Group.Label);

    /// <summary>Returns the facts that a write of the record states.</summary>
    public List<RecordFacts> List(StoredDossier changed)
    {
        List<RecordFacts> records = [_rules.GetFacts(changed)];
        if (changed.Version == 1 && !ManualPermits.IsKey(changed.Record.Key))
        {
            records.Add(new(GetAbandonedSource(changed.Record.Key), []));
        }

        return records;
    }

    /// <summary>Keeps a record that is no mistake in the totals.</summary>
    /// <param name="decidedOn">The day on which the totals count the decision, or null if they have none.</param>
    /// <param name="onlyIf">A query that has a row if the record is about to be deleted.</param>
    public SqlStatement[] Remove(StoredDossier old, DossierRemoval removal, DateOnly? decidedOn, SqlStatement onlyIf)
    {
        var record = old.Record;
        var (source, facts) = _rules.GetFacts(old, removal.At);
        if (FigureRules.IsSample(record))
        {
            return [];
        }

        if (removal.Kind is DossierRemovalKind.Abandoned)
        {
            return [totals.Set([new(source, []), new(GetAbandonedSource(record.Key), facts)], onlyIf), MarkGap()];
        }

        var change = decidedOn is { } day
            ? totals.Add([RemovedDecision.Create(record, day)], onlyIf)
            : totals.Set(source, facts, onlyIf);
        return [change, totals.Keep([source], onlyIf), MarkGap()];

        SqlStatement MarkGap() =>
            ManualPermits.IsKey(record.Key)
                ? SqlStatement.None
                : Totals.MarkIncomplete(PermitMeasures.DossierGap, decidedOn ?? totals.GetDay(removal.At), onlyIf);
    }

    /// <summary>An abandoned dossier can be restored, and must then not count twice. Its key is not kept.</summary>
    private static string GetAbandonedSource(string key) =>
        $"abandoned-dossier:{ErasureFingerprint.Compute(DossierErasureKinds.Dossier, key)}";
}
