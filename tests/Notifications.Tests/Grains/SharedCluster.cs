using System.Collections.Concurrent;

namespace Actors.Notifications.Tests.Grains;

/// <summary>
/// A collection fixture with one silo, in which each test has its own users, messages and push service. The tests run
/// one after another, so each may advance the clock.
/// </summary>
/// <remarks>
/// A test needs <see cref="NotificationWorld.StartAsync"/> instead if it restarts the silo, needs a second silo, sends
/// to everyone, or counts across the installation.
/// </remarks>
public sealed class SharedCluster : IAsyncLifetime
{
    private readonly PushServices _pushServices = new();
    private GrainCluster _cluster = null!;
    private int _worldCount;

    public async ValueTask InitializeAsync() =>
        _cluster = await GrainCluster.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IPushSender>(_pushServices)
        );

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    /// <summary>Creates a world at 9:00 in Paris on the next day, the time at which a new cluster starts.</summary>
    internal NotificationWorld CreateWorld()
    {
        var paris = TimeZones.Find("Europe/Paris");
        var today = paris.ToLocalTime(_cluster.Clock.GetUtcNow()).Date;
        _cluster.Clock.Advance(paris.ToInstant(today.AddDays(1).AddHours(9)) - _cluster.Clock.GetUtcNow());

        var world = NotificationWorld.CreateIn(_cluster, ++_worldCount);
        _pushServices.ByHost[new Uri(world.PushServiceUrl).Host] = world.Sender;
        return world;
    }

    /// <summary>Keeps the retries of an earlier test away from the sender of the current one.</summary>
    private sealed class PushServices : IPushSender
    {
        public ConcurrentDictionary<string, IPushSender> ByHost { get; } = new(StringComparer.Ordinal);

        public Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken) =>
            ByHost[message.Endpoint.Host].SendAsync(message, cancellationToken);
    }
}
