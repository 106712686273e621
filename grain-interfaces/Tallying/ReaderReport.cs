namespace Actors.Tallying;

/// <summary>A silo's periodic report on the campaign's readers that it hosts.</summary>
/// <param name="Node">A random ID that identifies the silo until it restarts.</param>
/// <param name="Readers">A few reader grains through which the silo can be reached. Empty if it hosts none.</param>
/// <param name="Contacts">The last contact with each of the silo's readers.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-report")]
public sealed record ReaderReport(Guid Node, ImmutableArray<Guid> Readers, ImmutableArray<ReaderContact> Contacts);
