namespace Actors.Meetings;

/// <summary>Keeps the grain of each BigBlueButton server active, so that polling continues without callers.</summary>
internal sealed class ServerWatch(
    IGrainFactory grains,
    BbbServers servers,
    TimeProvider time,
    ILogger<ServerWatch> logger
) : PeriodicService(TimeSpan.FromSeconds(30), time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var serverSet = await servers.ReadOrCachedAsync();
        await Task.WhenAll(serverSet.All.Keys.Select(name => grains.GetBbbServerGrain(name).GetStatusAsync()));
    }
}
