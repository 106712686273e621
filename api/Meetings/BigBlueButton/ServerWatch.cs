namespace Actors.Api.Meetings;

/// <summary>
/// Calls each BigBlueButton server's grain every 30 seconds, so that the grain stays active and keeps polling.
/// </summary>
/// <remarks>It runs in an API process, so its calls also show that people can reach Actors.</remarks>
internal sealed class ServerWatch(
    IGrainFactory grains,
    BbbServerProvider servers,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<ServerWatch> logger
) : ClusterJob(TimeSpan.FromSeconds(30), scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var serverSet = await servers.ReadAsync(cancellationToken);
        await Task.WhenAll(serverSet.All.Keys.Select(name => grains.GetBbbServerGrain(name).KeepWatchingAsync()));
    }
}
