namespace Actors.Printing.Tests.Grains;

/// <summary>
/// A fixture with one silo, in which each test has a member, a PIN and terminals of its own. The tests run one after
/// another, so each may advance the clock or deactivate all grains.
/// </summary>
/// <remarks>
/// A test needs its own cluster if it replaces services, restarts the silo, searches or counts across the installation,
/// or waits for a periodic job.
/// </remarks>
public sealed class SharedCluster : IAsyncLifetime
{
    private readonly GrainFaults _faults = new();

    internal GrainCluster Cluster { get; private set; } = null!;

    public async ValueTask InitializeAsync() =>
        Cluster = await GrainCluster.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(_faults)
        );

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    internal Task<PrintWorld> CreateWorldAsync() => PrintWorld.CreateAsync(Cluster, _faults);
}
