namespace Actors.Api.Importing;

/// <summary>A non-empty row of an imported file.</summary>
/// <param name="Line">The row number that a spreadsheet shows, starting at 1.</param>
public sealed record SheetRow(int Line, ImmutableArray<string> Cells)
{
    /// <summary>The cell in a column, numbered from 1, or an empty string if the row has no such cell.</summary>
    public string this[int column] => column >= 1 && column <= Cells.Length ? Cells[column - 1] : "";
}
