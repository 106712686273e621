namespace Actors.Tallying.Tests.Grains;

/// <summary>
/// A fixture in whose cluster each test has a campaign of its own. Its tests run one after another, so each may advance
/// the clock, inject faults, or kill and restart the silo. A class derives from it to add services or settings.
/// </summary>
/// <remarks>
/// A test needs <see cref="TallyWorld.StartAsync"/> instead if it replaces services, changes something that belongs to
/// the whole installation, or stops the silo gracefully, which would wait for the work of earlier tests. So does a test
/// that moves a grain away from its campaign, because <see cref="RegroupingFilter"/> would move it back.
/// </remarks>
public class SharedCluster : IAsyncDisposable
{
    private readonly Dictionary<short, GrainCluster> _clustersBySiloCount = [];

    internal CertificateSaveOutage Outage { get; } = new();

    internal BrokenTickets BrokenTickets { get; } = new();

    internal StorageFaults Faults { get; } = new();

    /// <summary>Creates a campaign on the next morning, so that every test starts at the same time of day.</summary>
    /// <param name="siloCount">With several silos, new readers and certificates are placed on them in turn.</param>
    public async Task<TallyWorld> CreateWorldAsync(short siloCount = 1)
    {
        Reset();
        var cluster = await GetOrStartClusterAsync(siloCount);
        var now = cluster.Clock.GetUtcNow();
        var morning = new DateTimeOffset(now.Year, now.Month, now.Day, 8, 0, 0, TimeSpan.Zero);
        cluster.Clock.Advance(morning.AddDays(1) - now);
        var world = await TallyWorld.CreateInAsync(cluster);
        Faults.CampaignOfLogReads = world.Slug;
        return world;
    }

    public async ValueTask DisposeAsync()
    {
        Reset();
        foreach (var cluster in _clustersBySiloCount.Values)
        {
            await cluster.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>Adds or replaces the services of each silo.</summary>
    protected virtual void ConfigureServices(IServiceCollection services) { }

    /// <summary>Removes the faults that the previous test has injected.</summary>
    protected virtual void Reset() => Faults.Reset();

    private async Task<GrainCluster> GetOrStartClusterAsync(short siloCount)
    {
        if (!_clustersBySiloCount.TryGetValue(siloCount, out var cluster))
        {
            cluster = await GrainCluster.StartAsync(options =>
            {
                options.SiloCount = siloCount;
                options.ConfigureServices = AddServices;
            });
            _clustersBySiloCount.Add(siloCount, cluster);
        }

        return cluster;
    }

    private void AddServices(IServiceCollection services)
    {
        services.AddSingleton<IOutgoingGrainCallFilter>(Outage);
        BrokenTickets.AddTo(services);
        Faults.Install(services);
        ConfigureServices(services);
    }
}
