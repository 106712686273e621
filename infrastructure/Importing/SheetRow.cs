namespace Actors.Importing;

/// <summary>A non-empty row of an imported file.</summary>
/// <param name="Line">The row number that a spreadsheet shows, starting at 1.</param>
public sealed record SheetRow(int Line, ImmutableArray<string> Cells)
{
    /// <summary>The cells before white space was collapsed, or null if equal.</summary>
    public string[]? ExactCells { get; init; }

    public RowMark Mark { get; init; }

    /// <summary>Whether a cell was cut off at <see cref="SheetLimits.MaxCellLength"/>.</summary>
    public bool HasOversizedCell { get; init; }

    public int FilledCount => Cells.Length - Cells.AsSpan().Count("");

    public bool HasEmail => Cells.Any(cell => cell.Contains('@', StringComparison.Ordinal));

    /// <summary>The cell in a column, numbered from 1, or an empty string if the row has no such cell.</summary>
    public string this[int column] => column >= 1 && column <= Cells.Length ? Cells[column - 1] : "";

    /// <summary>Returns a cell with its inner white space and control characters.</summary>
    public string GetExactText(int column) => ExactCells?.ElementAtOrDefault(column - 1) ?? this[column];
}
