using Actors.Importing;

namespace Actors.Permits;

/// <summary>Finds the rows of a file that are terms of one permit.</summary>
internal static class PermitSeries
{
    /// <summary>Groups rows by their number, or else as renewals. Each group has its oldest term first.</summary>
    public static IEnumerable<List<PlannedPermit>> Group(List<PlannedPermit> plan)
    {
        var numbered = plan.Where(planned => planned.Number is not null)
            .GroupBy(planned => planned.Number, (_, rows) => rows.OrderBy(planned => planned.Entry.Starts).ToList());
        var unnumbered = plan.Where(planned => planned.Number is null)
            .ToDictionary(planned => new KnownPermit(Number: 0, planned.Entry, IsWithdrawn: false)
            {
                NewOnLine = planned.Row.Source.Line,
            });
        var allSeries = RenewalMatcher.FindSeries(unnumbered.Keys);
        return numbered.Concat(allSeries.Select(series => series.ConvertAll(permit => unnumbered[permit])));
    }

    /// <summary>Makes one write of the rows for a new permit. The row with the latest term gives the values.</summary>
    public static IEnumerable<PlannedPermit> PlanNew(List<PlannedPermit> rows, ListedFields listed)
    {
        var latest = rows[^1];
        foreach (var earlier in rows.SkipLast(1))
        {
            var row = earlier.Row with
            {
                Outcome = ImportOutcome.Updated,
                Changes = [PermitTermRows.DescribeChange([], earlier.Entry.GetTerm())],
            };
            yield return earlier with
            {
                Row = row,
                SavedWithLine = latest.Row.Source.Line,
            };
        }

        var terms = rows.Select(planned => planned.Entry.GetTerm()).ToImmutableArray();
        var fields = listed.List(latest.Row.Source, latest.Entry);
        yield return latest with
        {
            OtherTerms = terms[..^1],
            Baseline = new(fields, [], terms),
        };
    }
}
