using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>An hourly job that deletes expired meetings.</summary>
/// <remarks>
/// Each meeting also has a daily reminder, but Orleans skips a tick that falls in an outage. On an installation that is
/// switched off every night, some reminders would never fire.
/// </remarks>
internal sealed class MeetingCleanUp(
    MeetingList list,
    RetentionPeriods retention,
    IGrainFactory grains,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<MeetingCleanUp> logger
) : RetentionJob(scheduler, time, logger)
{
    private const int MaxConcurrency = 8;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, cancellationToken);
        var unusedCutoff = await retention.GetCutoffAsync(MeetingRetention.UnusedMeetings, cancellationToken);
        var calls = new FanOut(MaxConcurrency);
        var page = await list.ListOldAsync(cutoff, unusedCutoff, after: 0, cancellationToken);
        while (!page.IsEmpty)
        {
            await calls.RunAsync(
                page,
                meeting => grains.GetMeetingGrain(meeting.Id).ApplyRetentionAsync(),
                cancellationToken
            );
            page = await list.ListOldAsync(cutoff, unusedCutoff, page[^1].Number, cancellationToken);
        }

        calls.GetCountOrThrow();
    }
}
