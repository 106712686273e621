using Actors.Tallying;
using Orleans.Core.Internal;
using Orleans.Runtime.Placement;

namespace Actors.TestKit;

/// <summary>Finds and chooses the silos of grains. Tests use it to split a campaign, which otherwise has one silo.</summary>
public static class SiloPlacement
{
    public static async Task<SiloAddress[]> GetSilosAsync(this IGrainFactory grains) =>
        [.. (await grains.GetGrain<IManagementGrain>(0).GetHosts(onlyActive: true)).Keys.Order()];

    /// <summary>Returns the silo on which a grain is active, or null.</summary>
    public static async Task<SiloAddress?> FindSiloAsync(this IGrainFactory grains, IAddressable grain)
    {
        var activations = await grains.GetGrain<IManagementGrain>(0).GetDetailedGrainStatistics();
        return activations.FirstOrDefault(activation => activation.GrainId == grain.GetGrainId())?.SiloAddress;
    }

    /// <summary>Makes a call that activates its grain on the given silo. The grain then stays there.</summary>
    public static async Task CallOnAsync(SiloAddress silo, Func<Task> call)
    {
        RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
        await call();
    }

    /// <summary>Starts to migrate a grain. Its next call runs on the given silo.</summary>
    public static Task MoveToAsync(this IAddressable grain, SiloAddress silo) =>
        CallOnAsync(silo, () => grain.AsReference<IGrainManagementExtension>().MigrateOnIdle().AsTask());

    /// <summary>Moves existing readers to all silos in turn, and keeps them there.</summary>
    public static async Task SpreadReadersAsync(this IGrainFactory grains, IEnumerable<Guid> readers)
    {
        var silos = await grains.GetSilosAsync();
        foreach (var (index, reader) in readers.Select(grains.GetReaderGrain).Index())
        {
            var silo = silos[index % silos.Length];
            await reader.MoveToAsync(silo);
            await CallOnAsync(silo, reader.GetAsync);
        }
    }
}
