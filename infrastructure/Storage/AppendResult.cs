using System.Data;

namespace Actors.Storage;

/// <summary>The result of appending a batch of rows.</summary>
/// <param name="Previous">The head position before the batch.</param>
/// <param name="End">The head position after the batch, which is the position reserved for its last row.</param>
/// <param name="Stored">For each row, whether it was stored rather than skipped because of a conflict.</param>
public sealed record AppendResult(long Previous, long End, bool[] Stored)
{
    /// <summary>The position of each row, or null for a row that was not stored.</summary>
    public IEnumerable<long?> Positions =>
        Stored.Select((isStored, index) => isStored ? End - Stored.Length + 1 + index : (long?)null);
}
