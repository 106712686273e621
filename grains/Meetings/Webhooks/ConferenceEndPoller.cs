namespace Actors.Meetings;

/// <summary>
/// Checks every 30 seconds whether the running conferences have ended. This is a fallback that sends the
/// <c>meeting.ended</c> webhook if a meeting grain missed the end of its conference, for example after a restart.
/// </summary>
internal sealed class ConferenceEndPoller(
    IGrainFactory grains,
    MeetingEndedWebhooks events,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<ConferenceEndPoller> logger
) : ClusterJob(TimeSpan.FromSeconds(30), scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await FanOut.ForEachSequentiallyAsync(
            await events.ListStartedConferencesAsync(cancellationToken),
            async conference =>
            {
                var server = grains.GetBbbServerGrain(conference.Server);
                var presence = await server.GetPresenceAsync(conference.Meeting).WaitAsync(cancellationToken);
                await events.QueueEventIfEndedAsync(conference, presence);
            },
            cancellationToken
        );
    }
}
