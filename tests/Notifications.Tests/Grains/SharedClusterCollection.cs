namespace Actors.Notifications.Tests.Grains;

/// <summary>The tests that use one <see cref="SharedCluster"/>.</summary>
[CollectionDefinition(Name)]
public sealed class SharedClusterCollection : ICollectionFixture<SharedCluster>
{
    public const string Name = "cluster";
}
