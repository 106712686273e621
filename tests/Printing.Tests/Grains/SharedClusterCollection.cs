namespace Actors.Printing.Tests.Grains;

/// <summary>The tests that use one <see cref="SharedCluster"/>. They run one at a time.</summary>
[CollectionDefinition(Name)]
public sealed class SharedClusterCollection : ICollectionFixture<SharedCluster>
{
    public const string Name = "printing grains";
}
