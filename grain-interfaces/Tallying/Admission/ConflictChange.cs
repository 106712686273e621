namespace Actors.Tallying;

/// <summary>The conflicts that one log row opens and closes. They need not concern the row's own scan.</summary>
/// <param name="Closed">The event IDs of the entries that are no longer conflicts.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-change")]
public sealed record ConflictChange(ImmutableArray<EntryConflict> Opened, ImmutableArray<Guid> Closed);
