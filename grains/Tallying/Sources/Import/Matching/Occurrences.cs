namespace Actors.Tallying.Sources;

/// <summary>Numbers the rows that share an identity, so that each finds an earlier ticket of its own type.</summary>
internal static class Occurrences
{
    private const int GroupingParts = 64;

    /// <summary>Groups the rows without a unique key by their identities. The groups come in no particular order.</summary>
    /// <remarks>It works on one part of the rows at a time, because a group takes 200 bytes even for one row.</remarks>
    public static IEnumerable<IGrouping<string, PlannedRow>> Group(IEnumerable<PlannedRow> rows) =>
        rows.Where(row => !row.HasUniqueKey)
            .GroupBy(row => StringComparer.Ordinal.GetHashCode(row.Key.Name) % GroupingParts)
            .SelectMany(part => part.GroupBy(row => row.IdentityWithoutNumber, StringComparer.Ordinal));

    /// <param name="same">The rows of one identity, valid ones first.</param>
    public static IEnumerable<(PlannedRow Row, int Number)> Number(
        IGrouping<string, PlannedRow> same,
        ImportBaselines baselines
    )
    {
        var inOrder = same.Select((row, index) => (Row: row, Number: index)).ToList();
        if (inOrder.TrueForAll(pair => IsAsBefore(pair.Row, pair.Number)))
        {
            return inOrder;
        }

        var earlier = Enumerable
            .Range(0, int.MaxValue)
            .Select(FindLastRow)
            .TakeWhile((last, number) => last is not null || number < inOrder.Count)
            .ToList();
        var free = new SortedSet<int>(Enumerable.Range(0, earlier.Count));
        var numbers = new Dictionary<PlannedRow, int>(ReferenceEqualityComparer.Instance);
        foreach (var rows in same.GroupBy(row => row.IsValid))
        {
            // A valid row and a cancelled one must not swap their tickets, which would leave both blocked.
            var offered = free.OrderBy(number => earlier[number]?.IsValid != rows.Key).ToList();
            var freeByType = offered.ToLookup(number => earlier[number]?.TypeHash, StringComparer.Ordinal);
            Take(
                rows.GroupBy(baselines.HashType, StringComparer.Ordinal)
                    .SelectMany(ofType => ofType.Zip(freeByType[ofType.Key]))
            );
            Take(rows.Where(row => !numbers.ContainsKey(row)).Zip(offered.Where(free.Contains)));
        }

        // The next import numbers rows of one type in their order. Do so now, or they would then swap their tickets.
        return same.GroupBy(row => (row.IsValid, row.Type?.Id))
            .SelectMany(equal => equal.Zip(equal.Select(row => numbers[row]).Order()));

        ImportBaselines.LastRow? FindLastRow(int number) =>
            baselines.FindLastRow(PlannedRow.AddOccurrence(same.Key, number));

        bool IsAsBefore(PlannedRow row, int number) =>
            FindLastRow(number) is not { } last
            || (last.IsValid == row.IsValid && (row.Type is null || last.TypeHash == baselines.HashType(row)));

        void Take(IEnumerable<(PlannedRow, int)> pairs)
        {
            foreach (var (row, number) in pairs.ToList())
            {
                numbers.Add(row, number);
                free.Remove(number);
            }
        }
    }
}
