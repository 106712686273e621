namespace Actors.Tallying.Tests.Grains;

/// <summary>Shares one fixture among the classes whose tests are short and leave no work behind.</summary>
[CollectionDefinition(nameof(SharedCluster))]
public sealed class SharedClusterCollection : ICollectionFixture<SharedCluster>;
