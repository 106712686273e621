namespace Actors.Importing;

/// <summary>Recognises a list of names such as "Curie, Marie", whose commas were taken for CSV delimiters.</summary>
internal static class NameList
{
    /// <summary>Returns such a list with one cell in each row. Any other sheet is returned as it is.</summary>
    /// <param name="isHeader">Returns whether a row has a known column name.</param>
    public static Sheet Rejoin(Sheet sheet, Func<SheetRow, bool> isHeader)
    {
        var divided = sheet.Rows.Where(row => row.CellCount > 1).Take(SheetLimits.MaxHeaderLine).ToList();
        if (!Mostly(IsName) || divided.Exists(row => isHeader(row)))
        {
            return sheet;
        }

        // Without a space, "Ada King;ACME" is more likely a column that the header does not name.
        var hasSingleHeader = sheet.Rows[0] is { CellCount: 1 } first && isHeader(first);
        var beginsWithSurnames = Mostly(row => !row[1].Contains(' ', StringComparison.Ordinal));
        return sheet.HasSpacedDelimiters || (hasSingleHeader && beginsWithSurnames)
            ? sheet with
            {
                Rows = [.. sheet.Rows.Select(Join)],
            }
            : sheet;

        bool Mostly(Func<SheetRow, bool> test) => divided.Count(test) * 2 > divided.Count;
    }

    private static bool IsName(SheetRow row) =>
        row.CellCount == 2 && row.Cells.All(CellKinds.IsText) && StatusWords.ReadValue(row[2]) is null;

    private static SheetRow Join(SheetRow row) =>
        row.HasEmail
            ? row
            : new(row.Line, [string.Join(", ", row.Cells.Where(cell => cell.Length > 0))])
            {
                HasOversizedCell = row.HasOversizedCell,
            };
}
