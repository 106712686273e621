namespace Actors.Meetings;

/// <summary>Stores the end of the host links of staff who have been deactivated or have lost the role.</summary>
/// <remarks>
/// <see cref="HostAccounts"/> rejects these links at once, but an account does not remember that it once had no access.
/// Without this job, reactivating it or granting the role again would revive them.
/// </remarks>
internal sealed class FormerHostSweep(
    StaffAccountStore accounts,
    MeetingList list,
    IGrainFactory grains,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<FormerHostSweep> logger
) : ClusterJob(TimeSpan.FromMinutes(1), scheduler, time, logger)
{
    private const int MaxConcurrency = 4;

    /// <summary>The accounts without access whose meetings this process has visited.</summary>
    private HashSet<(string Id, DateTimeOffset? DeactivatedAt)> _swept = [];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var page = await accounts.ListAsync(new(Limit: AppointmentStore.MaxResults), cancellationToken);
        var former = page
            .Items.Where(account =>
                account.DeactivatedAt is not null || !HostAccounts.HasRole(account, Time.GetUtcNow())
            )
            .ToList();
        var due = former.FindAll(account => !_swept.Contains((account.Id, account.DeactivatedAt)));
        if (due.Count > 0)
        {
            var calls = new FanOut(MaxConcurrency);
            await calls.RunAsync(await list.ListOpenIdsAsync(due, cancellationToken), UpdateAsync, cancellationToken);
            calls.GetCountOrThrow();
        }

        _swept = [.. former.Select(account => (account.Id, account.DeactivatedAt))];
    }

    private async Task<bool> UpdateAsync(Guid meeting)
    {
        await grains.GetMeetingGrain(meeting).UpdateListAsync();
        return true;
    }
}
