using Actors.Importing;

namespace Actors.Permits;

/// <summary>Plans the terms that the rows of an import add or correct.</summary>
internal static class PermitTermRows
{
    /// <param name="known">The stored permit, or null if the file creates it.</param>
    public static ImmutableArray<ImportChange> ListChanges(KnownPermit? known, PermitTerm term)
    {
        var replaced = (known?.Terms ?? []).Where(term.IsVersionOf).ToList();
        if (replaced.Contains(term))
        {
            return [];
        }

        var label = replaced.Count == 0 ? Translatable("New term") : Translatable("Corrected term");
        return [new(label, string.Join(", ", replaced.Select(Describe)), Describe(term))];
    }

    /// <summary>Makes one write of the rows for one permit. The row with the latest term gives the values.</summary>
    public static PlannedPermit[] Combine(PlannedPermit[] plan, IReadOnlyList<KnownPermit> stored)
    {
        var byNumber = stored.ToDictionary(permit => permit.Number);
        var byLine = plan.ToDictionary(GetLine);
        foreach (var rows in GroupByPermit(plan).Where(rows => rows.Count > 1))
        {
            var latest = rows[^1];
            var known = byNumber.GetValueOrDefault(latest.Number.GetValueOrDefault());
            var outcome = latest.Row.Outcome;
            foreach (var earlier in rows.SkipLast(1))
            {
                var changes = ListChanges(known, earlier.Entry.GetTerm());
                var row = earlier.Row with
                {
                    Outcome = changes.IsEmpty ? ImportOutcome.Unchanged : ImportOutcome.Updated,
                    Changes = changes,
                };
                byLine[GetLine(earlier)] = earlier with { Row = row, SavedWithLine = GetLine(latest) };
                outcome = outcome is ImportOutcome.Unchanged ? row.Outcome : outcome;
            }

            byLine[GetLine(latest)] = latest with
            {
                Row = latest.Row with { Outcome = outcome },
                OtherTerms = [.. rows.SkipLast(1).Select(earlier => earlier.Entry.GetTerm())],
            };
        }

        return Array.ConvertAll(plan, planned => byLine[GetLine(planned)]);
    }

    private static IEnumerable<List<PlannedPermit>> GroupByPermit(PlannedPermit[] plan)
    {
        var accepted = plan.Where(planned =>
                planned.Row.Outcome is ImportOutcome.New or ImportOutcome.Updated or ImportOutcome.Unchanged
            )
            .ToList();
        var numbered = accepted
            .Where(planned => planned.Number is not null)
            .GroupBy(planned => planned.Number, (_, rows) => rows.OrderBy(planned => planned.Entry.Starts).ToList());
        var unnumbered = accepted
            .Where(planned => planned.Number is null)
            .ToDictionary(planned => new KnownPermit(Number: 0, planned.Entry, IsWithdrawn: false)
            {
                NewOnLine = GetLine(planned),
            });
        var allSeries = RenewalMatcher.FindSeries(unnumbered.Keys);
        return numbered.Concat(allSeries.Select(series => series.ConvertAll(permit => unnumbered[permit])));
    }

    private static int GetLine(PlannedPermit planned) => planned.Row.Source.Line;

    private static string Describe(PermitTerm term) => $"{term.Starts:O} – {term.Ends:O}";
}
