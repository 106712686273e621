namespace Actors.Importing;

/// <summary>Finds the people whose row has nothing but a name, and therefore looks like a heading.</summary>
internal static class LoneNames
{
    /// <summary>Returns the numbers of the rows that have only a name, if such rows are usual in the list.</summary>
    public static HashSet<int> FindLines(ImportTable table)
    {
        var rows = table.Rows;
        var isWide = rows.Count(row => row.FilledCount > 1) * 2 > rows.Count;
        var lines = new HashSet<int>();
        foreach (var (field, column) in table.Columns.Where(pair => pair.Key.IsPartOfName && pair.Value > 0))
        {
            // In a list of one column, every heading is a lone cell among lone names.
            if (field.Content is FieldContent.Name && !isWide)
            {
                continue;
            }

            var shapes = Enumerable
                .Range(0, rows.Count)
                .Where(index => rows[index].FilledCount == 1 && IsName(rows[index][column]))
                .GroupBy(index => CellKinds.IsFullName(rows[index][column]) && field.Content is FieldContent.Name);
            var people = shapes.Where(indexes => AreUsual(rows, [.. indexes], field));
            lines.UnionWith(people.SelectMany(indexes => indexes, (_, index) => rows[index].Line));
        }

        return lines;
    }

    private static bool IsName(string cell) =>
        CellKinds.IsText(cell) && !cell.EndsWith(':') && StatusWords.ReadValue(cell) is null;

    /// <summary>Returns whether enough of the rows stand where a heading would not.</summary>
    private static bool AreUsual(IReadOnlyList<SheetRow> rows, List<int> indexes, ImportField field)
    {
        var withinBlocks = indexes.FindAll(index => index > 0 && !OddRowFinder.FollowsEmptyRow(rows, index));

        // A list in sections begins with a heading, and has a fuller row directly below each.
        var mayBeSections =
            indexes[0] == 0 && indexes.TrueForAll(index => index + 1 < rows.Count && rows[index + 1].FilledCount > 1);
        var lacksOnlySurname = field.Content is FieldContent.GivenName && rows.All(row => row.FilledCount <= 2);
        return lacksOnlySurname ? withinBlocks.Count > 0 : withinBlocks.Count > 1 && !mayBeSections;
    }
}
