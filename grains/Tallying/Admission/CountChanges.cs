namespace Actors.Tallying.Admission;

/// <summary>Calculates with <see cref="CountChange"/> values.</summary>
internal static class CountChanges
{
    /// <summary>Returns what must be added to a zone's counts when a certificate's state there changes.</summary>
    public static CountChange Between(ZoneVisit from, ZoneVisit to) => Add(Of(to), Negate(Of(from)));

    /// <summary>Returns what a certificate contributes to a zone's counts.</summary>
    public static CountChange Of(ZoneVisit visit) =>
        new(
            visit.Zone,
            visit.Entries,
            visit.Exits,
            visit.EndsWithEntry ? [new InsideCount(visit.LastEntry!.Until, 1)] : []
        );

    public static CountChange Add(CountChange first, CountChange second) =>
        new(first.Zone, first.Entries + second.Entries, first.Exits + second.Exits, Add(first.Inside, second.Inside));

    /// <summary>Adds the counts that have the same check-out time, and omits those that become zero.</summary>
    public static ImmutableArray<InsideCount> Add(ImmutableArray<InsideCount> first, ImmutableArray<InsideCount> second)
    {
        var sums = first;
        foreach (var added in second)
        {
            var sum = added.Count + sums.Where(known => known.Until == added.Until).Sum(known => known.Count);
            sums = sums.RemoveAll(known => known.Until == added.Until);
            if (sum != 0)
            {
                sums = sums.Add(added with { Count = sum });
            }
        }

        return sums;
    }

    private static CountChange Negate(CountChange change) =>
        change with
        {
            Entries = -change.Entries,
            Exits = -change.Exits,
            Inside = [.. change.Inside.Select(inside => inside with { Count = -inside.Count })],
        };
}
