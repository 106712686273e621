namespace Actors.Permits;

/// <summary>An unfinished undo of an import.</summary>
/// <param name="Total">The number of the import's permits when the undo was requested.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.undo-intent")]
internal sealed record PermitUndoIntent(int Total);
