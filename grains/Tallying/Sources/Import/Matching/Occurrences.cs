namespace Actors.Tallying.Sources;

/// <summary>Numbers the rows that share an identity, so that each finds an earlier ticket of its own type.</summary>
internal static class Occurrences
{
    /// <param name="same">The rows of one identity, valid ones first.</param>
    public static IEnumerable<(PlannedRow Row, int Number)> Number(
        IGrouping<string, PlannedRow> same,
        ImportBaselines baselines
    )
    {
        var inOrder = same.Select((row, index) => (Row: row, Number: index)).ToList();
        if (inOrder.TrueForAll(pair => KeepsType(pair.Row, pair.Number)))
        {
            return inOrder;
        }

        var types = Enumerable
            .Range(0, int.MaxValue)
            .Select(FindType)
            .TakeWhile((type, number) => type is not null || number < inOrder.Count)
            .ToList();
        var free = new SortedSet<int>(Enumerable.Range(0, types.Count));
        var numbers = new Dictionary<PlannedRow, int>(ReferenceEqualityComparer.Instance);
        foreach (var rows in same.GroupBy(row => row.IsValid))
        {
            var freeByType = free.ToLookup(number => types[number], StringComparer.Ordinal);
            Take(
                rows.GroupBy(baselines.HashType, StringComparer.Ordinal)
                    .SelectMany(ofType => ofType.Zip(freeByType[ofType.Key]))
            );
            Take(rows.Where(row => !numbers.ContainsKey(row)).Zip(free));
        }

        return numbers.Select(pair => (pair.Key, pair.Value));

        string? FindType(int number) => baselines.FindType(PlannedRow.AddOccurrence(same.Key, number));

        bool KeepsType(PlannedRow row, int number) =>
            row.Type is null || FindType(number) is not { } type || type == baselines.HashType(row);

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
