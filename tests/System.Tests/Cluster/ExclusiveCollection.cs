namespace Actors.SystemTests.Cluster;

/// <summary>
/// The xUnit collection for tests that start several silos of their own. They run while no other test does, because
/// silos that are short of CPU time declare each other dead.
/// </summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class ExclusiveCollection
{
    public const string Name = "exclusive";
}
