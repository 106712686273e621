namespace Actors.Meetings;

/// <summary>
/// Periodically checks whether the conferences recorded as running have ended. This ensures that the
/// <c>meeting.ended</c> webhook is sent even if the grains missed the end.
/// </summary>
internal sealed class ConferenceEndPoller(
    IGrainFactory grains,
    MeetingEvents events,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<ConferenceEndPoller> logger
) : ClusterJob(TimeSpan.FromSeconds(30), scheduler, time, logger)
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
