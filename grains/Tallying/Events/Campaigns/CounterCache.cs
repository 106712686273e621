using System.Collections.Concurrent;

namespace Actors.Tallying.Events;

/// <summary>
/// Keeps each campaign's counters for the sync responses of this silo, so that its readers share one call to the
/// campaign grain. It loads them only on demand.
/// </summary>
/// <remarks>Readers that ask at the same moment may each start a load, which is harmless.</remarks>
internal sealed partial class CounterCache(
    IGrainFactory grains,
    ITallyLog tallyLog,
    TimeProvider time,
    ILogger<CounterCache> logger
)
{
    /// <summary>For how long after its start a load delays syncs. After that, they use the previous counters.</summary>
    private static readonly TimeSpan s_maxWait = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<string, CampaignCounters> _counters = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Load> _loads = new(StringComparer.Ordinal);

    /// <summary>The pause between two loads while scans arrive, which still looks live.</summary>
    public static TimeSpan RefreshInterval { get; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns recent counters, or null if there are none yet. It does not throw.</summary>
    public async ValueTask<CampaignCounters?> GetAsync(string campaign)
    {
        var position = tallyLog.GetTail(campaign).EndPosition;
        if (!_loads.TryGetValue(campaign, out var load) || IsOutdated(load, position))
        {
            load = StartLoad(campaign, position);
        }

        await load.CompletedOrLate;
        return _counters.GetValueOrDefault(campaign)?.WithCheckOutsUntil(time.GetUtcNow());
    }

    /// <summary>Loads counters that include the scans up to a position. Returns null if that fails.</summary>
    public Task<CampaignCounters?> ReloadAsync(string campaign, long position) =>
        StartLoad(campaign, position).Counters;

    /// <summary>Makes the next sync load the counters, because zones or capacities may have changed.</summary>
    public void Invalidate(string campaign) => _loads.TryRemove(campaign, out _);

    /// <summary>Removes the counters, which contain the names of gates.</summary>
    public void Forget(string campaign)
    {
        Invalidate(campaign);
        _counters.TryRemove(campaign, out _);
    }

    private bool IsOutdated(Load load, long position)
    {
        var maxAge = position > load.Position ? RefreshInterval : LogTailCache.MaxLocalLag;
        return load.Counters.IsCompleted && time.GetElapsedTime(load.StartedAt) >= maxAge;
    }

    private Load StartLoad(string campaign, long position)
    {
        var counters = LoadAsync(campaign, position);

        // This is real time, because a scan must not wait for a test to advance its clock.
        var completedOrLate = Task.WhenAny(counters, Task.Delay(s_maxWait, TimeProvider.System));
        var load = new Load(position, time.GetTimestamp(), counters, completedOrLate);
        _loads[campaign] = load;
        return load;
    }

    private async Task<CampaignCounters?> LoadAsync(string campaign, long position)
    {
        try
        {
            var counters = await grains.GetCampaignGrain(campaign).GetRecentCountersAsync(position);
            if (counters is not null)
            {
                _counters[campaign] = counters;
            }

            return counters;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogRefreshFailed(exception, campaign);
            return null;
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not refresh the counters of campaign {Campaign}.")]
    private partial void LogRefreshFailed(Exception exception, string campaign);

    private sealed record Load(long Position, long StartedAt, Task<CampaignCounters?> Counters, Task CompletedOrLate);
}
