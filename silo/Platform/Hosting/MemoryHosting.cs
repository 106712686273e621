using Orleans.Configuration;

namespace Actors.Silo.Hosting;

/// <summary>Configures how a process limits and releases its memory.</summary>
/// <remarks>
/// Orleans sheds activations only near the heap's limit, which a bulk operation can reach before it reacts, so grains
/// are also limited by number. An idle process collects no garbage, so a quiet one forces collections.
/// </remarks>
public static class MemoryHosting
{
    /// <summary>A silo also caches the addresses of the grains that it calls on other silos.</summary>
    private const int DirectoryEntriesPerActivation = 2;

    /// <summary>Turns on Orleans' activation shedding, and limits the grain directory cache.</summary>
    /// <remarks>
    /// Orleans compares the committed heap of this process with the heap's limit, so the memory of other processes does
    /// not cause shedding. It sheds at most once per full garbage collection, starting with the activations that would
    /// be collected next.
    /// </remarks>
    public static void AddMemoryLimits(this ISiloBuilder silo)
    {
        silo.Configure<GrainCollectionOptions>(collection =>
        {
            collection.EnableActivationSheddingOnMemoryPressure = true;
            collection.MemoryUsagePollingPeriod = TimeSpan.FromSeconds(1);
            collection.MemoryUsageLimitPercentage = 80;
            collection.MemoryUsageTargetPercentage = 65;
        });
        silo.Services.AddOptions<GrainDirectoryOptions>()
            .Configure<MemoryBudget>(
                (directory, budget) => directory.CacheSize = DirectoryEntriesPerActivation * budget.MaxActivations
            );
    }

    /// <summary>Returns unused memory to the operating system after a busy period.</summary>
    public static void AddMemoryReleaser(this IServiceCollection services)
    {
        NativeHeap.ReturnLargeBlocks();
        services.AddHostedService<MemoryReleaser>();
    }
}
