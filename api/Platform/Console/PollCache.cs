using Microsoft.Extensions.Caching.Memory;

namespace Actors.Api;

/// <summary>
/// Caches query results for two seconds, so that console sessions that poll the same list share one query.
/// API callers bypass the cache.
/// </summary>
public sealed class PollCache : IDisposable
{
    public static readonly TimeSpan DefaultLifetime = TimeSpan.FromSeconds(2);

    /// <summary>How long a running query is shared. After that, it may be stuck, so the next caller retries.</summary>
    private static readonly TimeSpan s_runningLifetime = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly MemoryCache _cache = new(
        new MemoryCacheOptions { SizeLimit = 1_000, Clock = SteadyClock.Instance }
    );

    /// <summary>Returns the cached result or runs the query. Check the caller's scope before calling this.</summary>
    /// <param name="key">
    /// The cache key. It must include all inputs of the query. Results of different types are cached separately.
    /// </param>
    public Task<T> ReadAsync<T>(
        Caller caller,
        object key,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    ) => ReadAsync(caller, key, DefaultLifetime, read, cancellationToken);

    /// <summary>Returns the cached result, or runs the query and keeps its result for the given time.</summary>
    public Task<T> ReadAsync<T>(
        Caller caller,
        object key,
        TimeSpan lifetime,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    ) => ReadAsync<T>(caller, key, getLifetime: _ => lifetime, read, cancellationToken);

    /// <summary>Returns the cached result, or runs the query. A failure is kept for only two seconds.</summary>
    /// <param name="getLifetime">Returns how long to keep a result. If it is null, that is two seconds.</param>
    public Task<T> ReadAsync<T>(
        Caller caller,
        object key,
        Func<T, TimeSpan>? getLifetime,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        if (!caller.IsConsole)
        {
            return read(cancellationToken);
        }

        object typedKey = (typeof(T), key);

        // Without the lock, consoles that miss the cache at the same moment would each run the query.
        lock (_lock)
        {
            if (_cache.Get(typedKey) is not Task<T> query)
            {
                // The query is shared, so one caller's cancellation must not cancel it.
                query = Task.Run(() => read(CancellationToken.None), CancellationToken.None);
                Keep(typedKey, query, s_runningLifetime);
                _ = KeepResultAsync(typedKey, query, getLifetime);
            }

            return query.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Clears the cache after a console user's change, so that the user sees it immediately.</summary>
    public void Invalidate(Caller caller)
    {
        if (caller.IsConsole)
        {
            lock (_lock)
            {
                _cache.Clear();
            }
        }
    }

    public void Dispose() => _cache.Dispose();

    private async Task KeepResultAsync<T>(object key, Task<T> query, Func<T, TimeSpan>? getLifetime)
    {
        await ((Task)query).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var lifetime = DefaultLifetime;
        if (query.IsCompletedSuccessfully && getLifetime is not null)
        {
            lifetime = getLifetime(await query);
        }

        lock (_lock)
        {
            // A query that was invalidated while it ran may have missed the change.
            if (ReferenceEquals(_cache.Get(key), query))
            {
                Keep(key, query, lifetime);
            }
        }
    }

    private void Keep(object key, object query, TimeSpan lifetime) =>
        _cache.Set(key, query, new MemoryCacheEntryOptions { AbsoluteExpirationRelativeToNow = lifetime, Size = 1 });
}
