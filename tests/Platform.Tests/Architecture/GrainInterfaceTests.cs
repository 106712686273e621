namespace Actors.Platform.Tests.Architecture;

public sealed class GrainInterfaceTests
{
    /// <summary>An interface that another one extends, such as <see cref="IWatchedGrain"/>, does not count.</summary>
    [Fact]
    public void EveryGrain_HasOneInterfaceNamedAfterIt()
    {
        var grains = ProductAssemblies
            .Types.Where(type => type.IsSubclassOf(typeof(Grain)) && !type.IsAbstract)
            .ToList();

        Assert.NotEmpty(grains);
        Assert.All(grains, grain => Assert.Equal([$"I{grain.Name}"], GetOwnInterfaceNames(grain)));
    }

    private static IEnumerable<string> GetOwnInterfaceNames(Type grain)
    {
        var contracts = grain
            .GetInterfaces()
            .Where(type => type.Assembly == typeof(IWatchedGrain).Assembly && type.IsAssignableTo(typeof(IGrain)))
            .ToList();
        return contracts.Except(contracts.SelectMany(type => type.GetInterfaces())).Select(type => type.Name);
    }
}
