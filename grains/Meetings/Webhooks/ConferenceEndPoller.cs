namespace Actors.Meetings;

/// <summary>Polls the tracked conferences to detect those that ended while no grain was watching them.</summary>
internal sealed class ConferenceEndPoller(
    IGrainFactory grains,
    MeetingEvents events,
    TimeProvider time,
    ILogger<ConferenceEndPoller> logger
) : PeriodicService(TimeSpan.FromSeconds(30), time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await FanOut.ForEachAsync(
            await events.ListAsync(cancellationToken),
            async conference =>
            {
                var server = grains.GetBbbServerGrain(conference.Server);
                var presence = await server.GetPresenceAsync(conference.Meeting).WaitAsync(cancellationToken);
                await events.EndIfOverAsync(conference, presence);
            },
            cancellationToken
        );
    }
}
