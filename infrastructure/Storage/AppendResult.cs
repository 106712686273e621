using System.Data;

namespace Actors.Storage;

/// <summary>The result of appending a batch of rows.</summary>
/// <param name="PreviousPosition">The last log position that was assigned before this batch.</param>
/// <param name="LastPosition">The log position that was reserved for the last row of this batch.</param>
/// <param name="IsRowStored">For each row, true if it was stored, or false if it was skipped as a duplicate.</param>
public sealed record AppendResult(long PreviousPosition, long LastPosition, bool[] IsRowStored)
{
    /// <summary>The log position of each row, or null for a row that was not stored.</summary>
    public IEnumerable<long?> Positions =>
        IsRowStored.Select((isStored, index) => isStored ? LastPosition - IsRowStored.Length + 1 + index : (long?)null);
}
