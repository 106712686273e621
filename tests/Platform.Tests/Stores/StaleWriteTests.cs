using Orleans.Providers;
using Orleans.Storage;

namespace Actors.Platform.Tests.Stores;

/// <summary>
/// Tests that a silo that was frozen cannot overwrite the state of grains that have since moved to another silo.
/// </summary>
public sealed class StaleWriteTests
{
    [Fact]
    public async Task Write_OverStateThatWasClearedMeanwhile_IsRefused()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var storage = cluster.Services.GetRequiredKeyedService<IGrainStorage>(
            ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME
        );
        var grain = cluster.Grains.GetPrintFileGrain("AB12CD").GetGrainId();
        var stale = new GrainState<List<string>>(["a"]);
        await storage.WriteStateAsync("test", grain, stale);
        var current = new GrainState<List<string>>();
        await storage.ReadStateAsync("test", grain, current);
        await storage.ClearStateAsync("test", grain, current);

        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync("test", grain, stale));

        Assert.False(await cluster.HasStoredStateAsync(cluster.Grains.GetPrintFileGrain("AB12CD"), "test"));
        await storage.WriteStateAsync("test", grain, new GrainState<List<string>>(["b"]));
        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync("test", grain, stale));
    }
}
