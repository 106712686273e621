using Actors.Importing;

namespace Actors.Permits;

/// <summary>Warns about the duplicates that the register will have after an import.</summary>
internal static class PermitDuplicateWarnings
{
    public static PlannedPermit[] Add(PlannedPermit[] plan, IReadOnlyList<KnownPermit> stored)
    {
        var byNumber = stored.ToDictionary(permit => permit.Number);
        var byLine = new Dictionary<int, KnownPermit>();
        foreach (var (row, number, entry) in plan.Where(planned => planned.SavedWithLine is null))
        {
            var line = row.Source.Line;
            if (row.Outcome is ImportOutcome.New)
            {
                byLine[line] = new(number.GetValueOrDefault(), entry, IsWithdrawn: false) { NewOnLine = line };
            }
            else if (row.Outcome is ImportOutcome.Updated && byNumber.Remove(number.GetValueOrDefault(), out var old))
            {
                byLine[line] = old with { Entry = entry };
            }
        }

        var related = new RelatedPermits([.. byNumber.Values, .. byLine.Values]);
        return Array.ConvertAll(plan, Warn);

        // The preview shows some rows for each first warning, so this one must not follow a common one.
        PlannedPermit Warn(PlannedPermit planned)
        {
            var row = planned.Row;
            var permit = byLine.GetValueOrDefault(row.Source.Line);
            var warning = permit is { IsWithdrawn: false } ? FindWarning(permit, related) : null;
            return warning is null
                ? planned
                : planned with
                {
                    Row = row with { Warnings = row.Warnings.Insert(0, warning) },
                };
        }
    }

    private static ImportProblem? FindWarning(KnownPermit permit, RelatedPermits related)
    {
        var duplicate = related
            .List(permit.Entry)
            .Where(other => other != permit && PermitKinds.AreCompatible(other.Entry, permit.Entry))
            .FirstOrDefault(other => other.IsWithdrawn ? permit.NewOnLine is not null : other.Overlaps(permit.Entry));
        return duplicate switch
        {
            null => null,
            { IsWithdrawn: true } => new(
                "other_withdrawn",
                Translatable(
                    "Permit {number} has this holder or reference, and was withdrawn. This row adds a new one.",
                    $"{duplicate.Number}"
                )
            ),
            { NewOnLine: { } line } => new(
                "overlaps",
                Translatable(
                    "Line {line} has this holder or reference on some of these days. Both will be valid.",
                    line
                )
            ),
            _ => new(
                "overlaps",
                Translatable(
                    "Permit {number} has this holder or reference on some of these days. Both will be valid.",
                    $"{duplicate.Number}"
                )
            ),
        };
    }
}
