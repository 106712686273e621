namespace Actors.Tallying.Tests.Grains;

/// <summary>
/// A class fixture with one silo, in which each test has a campaign of its own. The tests of a class run one after
/// another, so each may advance the clock or kill and restart the silo.
/// </summary>
/// <remarks>
/// A test needs <see cref="TallyWorld.StartAsync"/> instead if it replaces services, changes something that belongs to
/// the whole installation, or stops the silo gracefully, which would wait for the work of earlier tests.
/// </remarks>
public sealed class SharedCluster : IAsyncLifetime
{
    private GrainCluster _cluster = null!;

    internal CertificateSaveOutage Outage { get; } = new();

    internal BrokenTickets BrokenTickets { get; } = new();

    public async ValueTask InitializeAsync() =>
        _cluster = await GrainCluster.StartAsync(options => options.ConfigureServices = AddFaults);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    /// <summary>Creates a campaign on the next morning, so that every test starts at the same time of day.</summary>
    public Task<TallyWorld> CreateWorldAsync()
    {
        var now = _cluster.Clock.GetUtcNow();
        var morning = new DateTimeOffset(now.Year, now.Month, now.Day, 8, 0, 0, TimeSpan.Zero);
        _cluster.Clock.Advance(morning.AddDays(1) - now);
        return TallyWorld.CreateInAsync(_cluster);
    }

    private void AddFaults(IServiceCollection services)
    {
        services.AddSingleton<IOutgoingGrainCallFilter>(Outage);
        BrokenTickets.AddTo(services);
    }
}
