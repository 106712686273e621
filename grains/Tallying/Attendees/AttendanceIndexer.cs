namespace Actors.Tallying;

/// <summary>Keeps the lists of attendees and conflicts of all campaigns up to date in the background.</summary>
/// <remarks>
/// The job polls, because notifying it would slow down scans. If nothing has changed, a run reads only the counters.
/// </remarks>
internal sealed class AttendanceIndexer(
    AttendanceIndex index,
    AttendanceBacklog backlog,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<AttendanceIndexer> logger
) : ClusterJob(Interval, scheduler, time, logger)
{
    private readonly ScanBurstDetector _burstDetector = new(backlog, time);

    /// <summary>The unfinished updates by campaign. The next run continues them.</summary>
    private readonly Dictionary<string, AttendanceUpdate> _updates = new(StringComparer.Ordinal);

    /// <summary>The positions of the newest scan and certificate change when all lists were last up to date.</summary>
    private NewestPositions? _indexedPositions;

    public static TimeSpan Interval { get; } = TimeSpan.FromSeconds(2);

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var startedAt = Time.GetTimestamp();
        var head = await backlog.GetNewestPositionsAsync(cancellationToken);
        if (await _burstDetector.IsBurstAsync(head.Position, cancellationToken) || head == _indexedPositions)
        {
            return;
        }

        var campaigns = (await backlog.ListOutdatedCampaignsAsync(cancellationToken)).ToList();
        foreach (var finishedElsewhere in _updates.Keys.Except(campaigns, StringComparer.Ordinal).ToList())
        {
            _updates.Remove(finishedElsewhere);
        }

        if (campaigns.Count == 0)
        {
            _indexedPositions = head;
            return;
        }

        // Index one batch per campaign in turn, so that a large or failing campaign does not delay the others. Stop
        // after one interval, so that the next run can pick up other campaigns that have changed. Check for a burst
        // before every batch, because one round over many campaigns can take seconds.
        var calls = new FanOut(limit: 1);
        do
        {
            await calls.RunAsync(
                campaigns,
                async campaign =>
                    !await IsBurstAsync(cancellationToken) && await IndexNextBatchAsync(campaign, cancellationToken),
                cancellationToken
            );
            campaigns = [.. _updates.Keys];
        } while (
            campaigns.Count > 0 && Time.GetElapsedTime(startedAt) < Interval && !await IsBurstAsync(cancellationToken)
        );

        calls.GetCountOrThrow();
    }

    private async Task<bool> IsBurstAsync(CancellationToken cancellationToken)
    {
        var head = await backlog.GetNewestPositionsAsync(cancellationToken);
        return await _burstDetector.IsBurstAsync(head.Position, cancellationToken);
    }

    /// <summary>Indexes one batch, and returns whether the campaign's lists are now up to date.</summary>
    private async Task<bool> IndexNextBatchAsync(string campaign, CancellationToken cancellationToken)
    {
        // Put the update back into _updates only if the batch succeeds. A failing campaign then waits for the next run.
        if (!_updates.Remove(campaign, out var update))
        {
            update = await index.StartUpdateAsync(campaign, cancellationToken);
        }

        var isFinished = await index.IndexNextBatchAsync(update, cancellationToken);
        if (!isFinished)
        {
            _updates.Add(campaign, update);
        }

        return isFinished;
    }
}
