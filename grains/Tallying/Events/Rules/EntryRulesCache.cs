using System.Collections.Concurrent;

namespace Actors.Tallying.Events;

/// <summary>Keeps the entry rules of active campaigns in this silo's memory, so that a scan does not have to read them.</summary>
/// <remarks>
/// The rules grain notifies this cache before it confirms a change. In case a notification is lost, the cache also asks
/// the grain again while the rules are in use.
/// </remarks>
internal sealed class EntryRulesCache(IGrainFactory grains, TimeProvider time) : IEntryRulesObserver
{
    /// <summary>Rules of this age are still used, but are refreshed in the background.</summary>
    private static readonly TimeSpan s_refreshAge = TimeSpan.FromSeconds(2);

    /// <summary>Rules of this age are refreshed before they are used.</summary>
    private static readonly TimeSpan s_maxAge = TimeSpan.FromSeconds(5);

    /// <summary>How long a scan waits for a refresh. After that, deciding by the cached rules is better than failing.</summary>
    private static readonly TimeSpan s_refreshTimeout = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, CachedRules> _rules = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Task<EntryRulesHistory>> _refreshes = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();
    private IEntryRulesObserver? _observer;

    public async ValueTask<EntryRulesHistory> GetAsync(string campaign)
    {
        if (!_rules.TryGetValue(campaign, out var cached))
        {
            return await RefreshAsync(campaign);
        }

        var age = time.GetElapsedTime(cached.CheckedAt);
        if (age < s_refreshAge)
        {
            return cached.Rules;
        }

        var refresh = RefreshAsync(campaign);
        if (age < s_maxAge)
        {
            refresh.Ignore();
            return cached.Rules;
        }

        try
        {
            return await refresh.WaitAsync(s_refreshTimeout, TimeProvider.System);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Let the next scans use the cached rules without waiting, while refreshes continue in the background.
            return Store(campaign, cached.Rules);
        }
    }

    public Task OnChangedAsync(string campaign, EntryRulesHistory rules)
    {
        // A notification does not renew the subscription, so it must not postpone the next refresh.
        Store(campaign, rules, _rules.GetValueOrDefault(campaign)?.CheckedAt);
        return Task.CompletedTask;
    }

    /// <summary>Starts a refresh, or returns the one in progress.</summary>
    private Task<EntryRulesHistory> RefreshAsync(string campaign)
    {
        lock (_lock)
        {
            if (!_refreshes.TryGetValue(campaign, out var refresh) || refresh.IsCompleted)
            {
                // Many grains share the refresh, so it must not run on the scheduler of the one that starts it.
                refresh = Task.Run(() => LoadAsync(campaign));
                _refreshes[campaign] = refresh;
            }

            return refresh;
        }
    }

    private async Task<EntryRulesHistory> LoadAsync(string campaign)
    {
        var known = _rules.GetValueOrDefault(campaign)?.Rules;
        var changed = await grains.GetEntryRulesGrain(campaign).WatchAsync(GetObserver(), known?.Revision);
        return Store(campaign, changed ?? known!);
    }

    private IEntryRulesObserver GetObserver()
    {
        lock (_lock)
        {
            _observer ??= grains.CreateObjectReference<IEntryRulesObserver>(this);
            return _observer;
        }
    }

    /// <summary>Caches rules and returns the newest. A notification can overtake the response to a refresh.</summary>
    private EntryRulesHistory Store(string campaign, EntryRulesHistory rules, long? checkedAt = null)
    {
        lock (_lock)
        {
            var known = _rules.GetValueOrDefault(campaign)?.Rules;
            var newest = known is not null && known.Revision > rules.Revision ? known : rules;
            _rules[campaign] = new CachedRules(newest, checkedAt ?? time.GetTimestamp());
            return newest;
        }
    }

    private sealed record CachedRules(EntryRulesHistory Rules, long CheckedAt);
}
