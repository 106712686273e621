using System.Collections.Concurrent;

namespace Actors.Tallying;

/// <summary>Owns this silo's <see cref="CampaignGossip"/> instances and refreshes them periodically.</summary>
internal sealed class GossipService(
    IGrainFactory grains,
    ITallyLog tallyLog,
    TimeProvider time,
    ScanCacheBudget budget,
    TallyingInstruments instruments,
    ILogger<GossipService> logger
) : PeriodicService(TimeSpan.FromSeconds(3), time, logger)
{
    private const int MaxConcurrentRefreshes = 8;

    private readonly ConcurrentDictionary<string, CampaignGossip> _campaigns = new(StringComparer.Ordinal);
    private readonly GossipContext _services = new(Guid.NewGuid(), grains, tallyLog, time, instruments, logger);

    public CampaignGossip GetOrCreate(string campaign)
    {
        if (_campaigns.TryGetValue(campaign, out var known))
        {
            return known;
        }

        // The background loops outlive the current request, so they must not inherit its trace context.
        using var flow = ExecutionContext.SuppressFlow();
        return _campaigns.GetOrAdd(campaign, static (name, services) => new CampaignGossip(name, services), _services);
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var idle = _campaigns.Values.ToLookup(campaign => campaign.IsIdle);
        foreach (var campaign in idle[true])
        {
            campaign.ClearIfIdle();
        }

        var capacity = budget.GetCachedEventsPerCampaign(idle[false].Count());
        foreach (var campaign in idle[false])
        {
            campaign.SetCapacity(capacity);
        }

        var parallel = new ParallelOptions
        {
            MaxDegreeOfParallelism = MaxConcurrentRefreshes,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(idle[false], parallel, async (campaign, _) => await campaign.RefreshAsync());
    }
}
