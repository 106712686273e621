namespace Actors.Tallying;

/// <summary>A direction that a reader had before it was changed.</summary>
/// <param name="Until">The time of the change.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.past-direction")]
public sealed record PastDirection(ReaderDirection Direction, DateTimeOffset Until);
