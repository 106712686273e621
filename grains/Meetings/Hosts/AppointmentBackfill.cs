namespace Actors.Meetings;

/// <summary>Lists the hosts, guests and outcomes of the meetings that were changed without their grains.</summary>
internal sealed class AppointmentBackfill(
    AppointmentStore appointments,
    IGrainFactory grains,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<AppointmentBackfill> logger
) : ClusterJob(TimeSpan.FromMinutes(1), scheduler, time, logger)
{
    private const int MaxConcurrency = 4;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var calls = new FanOut(MaxConcurrency);
        var page = await appointments.ListMissingAsync(long.MaxValue, cancellationToken);
        while (!page.IsEmpty)
        {
            await calls.RunAsync(page, UpdateAsync, cancellationToken);
            page = await appointments.ListMissingAsync(page[^1].Number, cancellationToken);
        }

        calls.GetCountOrThrow();
    }

    private async Task<bool> UpdateAsync(ListedMeeting meeting)
    {
        await grains.GetMeetingGrain(meeting.Id).UpdateListAsync();
        return true;
    }
}
