namespace Actors.Tallying;

/// <summary>The sizes of a silo's caches of scan events.</summary>
/// <param name="MaxCachedEvents">The number of scan events that the gossip caches of all campaigns share.</param>
/// <param name="MinCachedEventsPerCampaign">
/// The smallest share of a campaign. Its cache must hold the events that are still travelling between silos, because an
/// event that is not in the cache is forwarded again.
/// </param>
public sealed record ScanCacheBudget(int MaxCachedEvents, int MinCachedEventsPerCampaign = 5_000)
{
    private const int EstimatedEventBytes = 512;

    /// <summary>The number of recent log rows that a silo keeps for all campaigns.</summary>
    public int MaxLogTailRows => Math.Clamp(MaxCachedEvents / 2, 16_384, 131_072);

    public static ScanCacheBudget From(MemoryBudget memory) =>
        new((int)Math.Min(memory.BytesPerCache / EstimatedEventBytes, 1_000_000));

    /// <summary>Returns how many scan events each campaign may cache while a number of campaigns are active.</summary>
    public int GetCachedEventsPerCampaign(int campaignCount) =>
        Math.Max(MinCachedEventsPerCampaign, MaxCachedEvents / Math.Max(1, campaignCount));
}
