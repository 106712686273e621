using Microsoft.Extensions.Caching.Memory;

namespace Actors.Api.Tallying;

/// <summary>Lets all consoles that poll the same list share one reading of it. Callers of the API always read anew.</summary>
internal sealed class PollCache : IDisposable
{
    private static readonly MemoryCacheEntryOptions s_entry = new()
    {
        AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(2),
        Size = 1,
    };

    private readonly MemoryCache _readings = new(new MemoryCacheOptions { SizeLimit = 1_000 });

    /// <param name="key">With <typeparamref name="T"/>, all that the result depends on. The caller's scope is checked before.</param>
    public Task<T> ReadAsync<T>(
        Caller caller,
        object key,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    ) =>
        caller.IsAtConsole
            ? _readings
                .GetOrCreate(
                    (typeof(T), key),
                    _ => Task.Run(() => read(CancellationToken.None), CancellationToken.None),
                    s_entry
                )!
                .WaitAsync(cancellationToken)
            : read(cancellationToken);

    /// <summary>Whoever changed something at the console sees it at once.</summary>
    public void Invalidate(Caller caller)
    {
        if (caller.IsAtConsole)
        {
            _readings.Clear();
        }
    }

    public void Dispose() => _readings.Dispose();
}
