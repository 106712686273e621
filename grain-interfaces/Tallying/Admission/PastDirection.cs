namespace Actors.Tallying;

/// <summary>A reader's former direction setting (entry, exit or both).</summary>
/// <param name="Until">When this setting was replaced.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.past-direction")]
public sealed record PastDirection(ReaderDirection Direction, DateTimeOffset Until);
