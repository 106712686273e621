namespace Actors.Tallying.Attendees;

/// <summary>Keeps the lists of attendees and conflicts up to date in the background.</summary>
/// <remarks>
/// Each silo indexes the campaigns that it has written to. The leader also sweeps all campaigns now and then, for the
/// changes that a stopped silo has left.
/// </remarks>
internal sealed class AttendanceIndexer(
    AttendanceIndex index,
    AttendanceBacklog backlog,
    ChangedCampaigns changed,
    IJobLeader leader,
    SignalBus signals,
    TimeProvider time,
    ILogger<AttendanceIndexer> logger
) : PeriodicService(Interval, time, logger)
{
    private readonly ScanBurstDetector _burstDetector = new(changed, time);

    /// <summary>The unfinished updates by campaign. The next run continues them.</summary>
    private readonly Dictionary<string, AttendanceUpdate> _updates = new(StringComparer.Ordinal);

    private long? _sweptAt;

    public static TimeSpan Interval { get; } = TimeSpan.FromSeconds(2);

    public static TimeSpan SweepInterval { get; } = TimeSpan.FromMinutes(10);

    protected override IEnumerable<Signal> WakeSignals =>
        [signals[TallySignals.Scans], signals[TallySignals.Certificates]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var startedAt = Time.GetTimestamp();
        await SweepIfDueAsync(cancellationToken);

        // An unfinished update does not include later scans, so its campaign needs another one afterwards.
        var due = changed.TakeDue();
        changed.Add(due.Where(_updates.ContainsKey));
        var campaigns = due.Union(_updates.Keys, StringComparer.Ordinal).ToList();

        // Index one batch per campaign in turn, so that a large or failing campaign does not delay the others. Stop
        // after one interval, so that the next run can pick up other campaigns that have changed.
        var calls = new FanOut(limit: 1);
        do
        {
            await calls.RunAsync(
                campaigns,
                campaign => IndexNextBatchAsync(campaign, cancellationToken),
                cancellationToken
            );

            // Two writers discard each other's batches, so the one that has lost waits for the next run.
            campaigns = [.. _updates.Values.Where(update => update.HasWrittenBatch).Select(update => update.Campaign)];
        } while (!_burstDetector.IsBurst() && campaigns.Count > 0 && Time.GetElapsedTime(startedAt) < Interval);

        calls.GetCountOrThrow();
        if (_updates.Count == 0 && changed.IsEmpty)
        {
            Sleep();
        }
    }

    private async Task SweepIfDueAsync(CancellationToken cancellationToken)
    {
        var isDue = _sweptAt is not { } last || Time.GetElapsedTime(last) >= SweepInterval;
        if (isDue && await leader.IsLeaderAsync(nameof(AttendanceIndexer), cancellationToken))
        {
            changed.Add(await backlog.ListOutdatedCampaignsAsync(cancellationToken));
            _sweptAt = Time.GetTimestamp();
        }
    }

    /// <summary>Indexes one batch, and returns whether the campaign's update is finished.</summary>
    private async Task<bool> IndexNextBatchAsync(string campaign, CancellationToken cancellationToken)
    {
        // Check before every batch, because one round over many campaigns can take seconds.
        if (_burstDetector.IsBurst())
        {
            changed.Add(campaign);
            return false;
        }

        try
        {
            if (!_updates.Remove(campaign, out var update))
            {
                update = await index.StartUpdateAsync(campaign, cancellationToken);
            }

            // The writer refuses every batch of a deleted campaign.
            var isFinished =
                await index.IndexNextBatchAsync(update, cancellationToken)
                || (!update.HasWrittenBatch && await backlog.IsDeletedAsync(campaign, cancellationToken));
            if (!isFinished)
            {
                _updates.Add(campaign, update);
            }

            return isFinished;
        }
        catch
        {
            // A failing campaign waits for the next run.
            changed.Add(campaign);
            throw;
        }
    }
}
