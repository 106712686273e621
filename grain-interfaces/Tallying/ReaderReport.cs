namespace Actors.Tallying;

/// <summary>The report that a silo sends periodically to a campaign's reader directory.</summary>
/// <param name="Node">A random ID that identifies the silo until it restarts.</param>
/// <param name="Readers">
/// The IDs of up to four reader grains on the silo. To forward scan events to this silo, other silos call one of these
/// grains. Empty if the silo hosts none of the campaign's readers.
/// </param>
/// <param name="Contacts">When each of the silo's readers was last online.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-report")]
public sealed record ReaderReport(Guid Node, ImmutableArray<Guid> Readers, ImmutableArray<ReaderContact> Contacts);
