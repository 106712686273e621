namespace Actors.Tallying;

/// <summary>A silo that hosts readers of a campaign, and a few reader grains through which it can be reached.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-node")]
public sealed record ReaderNode(Guid Node, ImmutableArray<Guid> Readers);
