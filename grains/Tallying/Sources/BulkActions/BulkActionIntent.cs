namespace Actors.Tallying.Sources;

/// <summary>Marks a bulk action as unfinished. Its command and tickets are in <see cref="BulkActionStore"/>.</summary>
/// <param name="Attempt">The number of the current pass over the pending tickets, starting at 1.</param>
/// <param name="Actor">Who requested it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.bulk-action-intent")]
internal sealed record BulkActionIntent(int Attempt, Actor? Actor = null);
