using System.Text.Json.Serialization;

namespace Actors.Importing;

/// <summary>An import that can be undone.</summary>
/// <param name="Count">The number of records that an undo would delete or restore.</param>
/// <param name="KeptCount">The number of its other records. They have changed since, so an undo leaves them.</param>
public sealed record UndoableImport(Guid Id, DateTimeOffset ImportedAt, long Count, long KeptCount)
{
    /// <summary>Whether staff renewed the records without a file. The console then calls it a renewal.</summary>
    [JsonIgnore]
    public bool IsRenewal { get; init; }

    /// <summary>Whether the import is still running, or was interrupted.</summary>
    [JsonIgnore]
    public bool IsUnfinished { get; init; }
}
