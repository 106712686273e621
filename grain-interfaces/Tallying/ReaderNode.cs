namespace Actors.Tallying;

/// <summary>A silo that hosts readers of a campaign.</summary>
/// <param name="Node">A random ID that identifies the silo until it restarts.</param>
/// <param name="Readers">
/// The IDs of up to four reader grains on the silo. To forward scan events to this silo, other silos call one of these
/// grains.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-node")]
public sealed record ReaderNode(Guid Node, ImmutableArray<Guid> Readers);
