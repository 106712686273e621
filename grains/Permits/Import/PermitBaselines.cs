namespace Actors.Permits;

/// <summary>
/// Keeps a <see cref="PermitBaseline"/> in step with its permit, from which it stores only differences.
/// </summary>
internal static class PermitBaselines
{
    public static PermitBaseline Empty { get; } = new([], [], []);

    /// <summary>Returns a permit's values as the imports last read them.</summary>
    public static PermitEntry GetListed(this PermitBaseline baseline, PermitEntry current) =>
        baseline.Differing.Aggregate(current, (entry, item) => entry.WithValue(item.Field, item.Value));

    /// <summary>
    /// Returns the baseline of a permit with the current values, for which a file has the listed ones.
    /// </summary>
    public static PermitBaseline WithListed(this PermitBaseline baseline, PermitEntry listed, PermitEntry current)
    {
        var differing = baseline
            .Fields.Where(name => listed.GetValue(name) != current.GetValue(name))
            .Select(name => new PermitFieldValue(name, listed.GetValue(name)));
        return baseline with { Differing = [.. differing] };
    }

    /// <summary>Returns the baseline after staff have changed the permit's values.</summary>
    public static PermitBaseline AfterEdit(this PermitBaseline baseline, PermitEntry old, PermitEntry edited) =>
        baseline.WithListed(baseline.GetListed(old), edited);

    public static PermitBaseline WithoutDetail(this PermitBaseline baseline, string id)
    {
        var name = DetailColumns.Prefix + id;
        return baseline with
        {
            Fields = baseline.Fields.RemoveAll(other => other == name),
            Differing = baseline.Differing.RemoveAll(item => item.Field == name),
        };
    }

    /// <summary>Returns the files' values that a permit keeps beside its own. They are personal data too.</summary>
    public static IEnumerable<PermitEntry> ListOverridden(
        Dossier record,
        PermitBaseline? baseline,
        IEnumerable<PermitImportStep> imports
    )
    {
        if (baseline is { Differing.IsEmpty: false })
        {
            yield return baseline.GetListed(ManualPermits.ToEntry(record));
        }

        foreach (var step in imports)
        {
            if (step is { Replaced: { } replaced, Baseline: { Differing.IsEmpty: false } earlier })
            {
                yield return earlier.GetListed(replaced);
            }
        }
    }
}
