using Microsoft.Extensions.DependencyInjection;

namespace Actors.TestKit;

/// <summary>Options for a <see cref="GrainCluster"/>.</summary>
public sealed class GrainClusterOptions
{
    /// <summary>
    /// Adds or replaces silo services. It runs after the default registrations, each time a silo starts.
    /// </summary>
    public Action<IServiceCollection> ConfigureServices { get; set; } = _ => { };

    /// <summary>The number of silos. Starting a silo takes longer than most tests, so the default is one.</summary>
    public short SiloCount { get; set; } = 1;

    /// <summary>Whether grains use the system clock instead of <see cref="GrainCluster.Clock"/>.</summary>
    public bool UseSystemClock { get; set; }

    /// <summary>
    /// Another cluster whose storage and clock this cluster uses. The two remain separate Orleans clusters.
    /// </summary>
    public GrainCluster? ShareStorageWith { get; set; }

    /// <summary>
    /// Whether the silos keep the registered provider of CPU and memory statistics. Otherwise Orleans' test host replaces
    /// it with one that reports no load.
    /// </summary>
    public bool KeepEnvironmentStatistics { get; set; }
}
