namespace Actors;

/// <summary>An unfinished undo of an import.</summary>
/// <param name="Total">The number of the import's records when the undo was requested.</param>
/// <param name="Actor">Who requested it.</param>
[GenerateSerializer, Immutable, Alias("actors.import-undo-intent")]
public sealed record ImportUndoIntent(int Total, Actor? Actor = null);
