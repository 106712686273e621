namespace Actors.Meetings;

/// <summary>Provides the BigBlueButton servers from the settings and those added at run time.</summary>
public sealed class BbbServerProvider(BbbServerStore store, IOptions<MeetingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan s_readTimeout = TimeSpan.FromSeconds(1);

    private volatile BbbServerSet? _cached;

    /// <summary>
    /// Gets the servers that this process last read. Before the first read, only the servers in the settings are
    /// included.
    /// </summary>
    public BbbServerSet CachedServers => _cached ?? new(options.Value, []);

    /// <summary>
    /// Reloads the servers that staff added at run time from the database. Returns all servers and caches them.
    /// </summary>
    public async Task<BbbServerSet> ReadAsync(CancellationToken cancellationToken)
    {
        var servers = new BbbServerSet(options.Value, await store.ListAsync(cancellationToken));
        _cached = servers;
        return servers;
    }

    /// <summary>
    /// Reads the servers from the database. If the database is down or slow, returns the cached servers, so that
    /// participants can still join.
    /// </summary>
    internal async Task<BbbServerSet> ReadOrUseCacheAsync()
    {
        try
        {
            return await ReadAsync(CancellationToken.None)
                .WaitAsync(_cached is null ? Timeout.InfiniteTimeSpan : s_readTimeout, time);
        }
        catch (Exception exception)
            when (exception is DependencyUnavailableException or TimeoutException && _cached is not null)
        {
            return CachedServers;
        }
    }

    /// <summary>Returns whether a server can be called: it is configured, or it is the sample meeting's.</summary>
    internal async Task<bool> ExistsAsync(string name) =>
        SampleIds.IsSample(name) || (await ReadOrUseCacheAsync()).All.ContainsKey(name);
}
