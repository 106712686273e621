using Actors.Importing;

namespace Actors.Api.Importing;

/// <summary>What an inspection finds out about a sheet before it is read. Rows and columns count from 1.</summary>
internal sealed class SheetOutline
{
    private readonly Dictionary<long, RowMark> _marks = [];

    /// <summary>The last row that has a value.</summary>
    public long LastRow { get; private set; }

    /// <summary>The last column that has a value.</summary>
    public int LastColumn { get; private set; }

    public void AddValue(long row, int column)
    {
        LastRow = Math.Max(LastRow, row);
        LastColumn = Math.Max(LastColumn, column);
    }

    /// <summary>Marks a row, unless it has a mark already or is too far down to be imported.</summary>
    public void Mark(long row, RowMark mark)
    {
        if (row <= SheetReader.MaxRowNumber)
        {
            _marks.TryAdd(row, mark);
        }
    }

    public RowMark GetMark(long row) => _marks.GetValueOrDefault(row);
}
