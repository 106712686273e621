namespace Actors.Importing;

/// <summary>A non-empty row of an imported file.</summary>
public sealed record SheetRow
{
    private readonly PackedTexts _cells;

    public SheetRow(int line, ImmutableArray<string> cells) => (Line, Cells) = (line, cells);

    /// <summary>The row number that a spreadsheet shows, starting at 1.</summary>
    public int Line { get; init; }

    /// <summary>All cells, which are unpacked at each call. The indexer unpacks only one.</summary>
    public ImmutableArray<string> Cells
    {
        get => _cells.Unpack();
        init => _cells = new(value.AsSpan());
    }

    /// <summary>The cells before white space was collapsed, or null if equal.</summary>
    public string[]? ExactCells
    {
        get => Exact is { } exact ? [.. exact.Unpack()] : null;
        init => Exact = value is null ? null : new PackedTexts(value);
    }

    public RowMark Mark { get; init; }

    /// <summary>Whether a cell was cut off at <see cref="SheetLimits.MaxCellLength"/>.</summary>
    public bool HasOversizedCell { get; init; }

    public int CellCount => _cells.Count;

    public int FilledCount => _cells.CountFilled();

    public bool HasEmail => _cells.Contains((byte)'@');

    /// <summary>The memory that the cells take.</summary>
    public int ByteCount => _cells.ByteCount + (Exact?.ByteCount ?? 0);

    internal bool HasNumberSign => _cells.Contains((byte)'#');

    private PackedTexts? Exact { get; init; }

    /// <summary>The cell in a column, numbered from 1, or an empty string if the row has no such cell.</summary>
    public string this[int column] => _cells[column - 1];

    /// <summary>Returns a cell with its inner white space and control characters.</summary>
    public string GetExactText(int column) => (Exact ?? _cells)[column - 1];

    internal ReadOnlySpan<byte> GetUtf8(int column) => _cells.GetUtf8(column - 1);
}
