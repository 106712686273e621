using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace Actors;

/// <summary>Many calls, so many at a time. A failed call does not stop the others, but an outage ends them all.</summary>
internal sealed class FanOut(int limit)
{
    /// <summary>No more calls start after this many failures. Bad items do not count.</summary>
    public const int MaxFailures = 100;

    private Exception? _first;
    private int _failures;
    private int _outages;
    private long _count;

    /// <returns>How many calls returned true.</returns>
    public static async Task<long> CountAsync<T>(
        IReadOnlyCollection<T> items,
        int limit,
        Func<T, Task<bool>> call,
        CancellationToken cancellationToken
    )
    {
        var calls = new FanOut(limit);
        await calls.RunAsync(items, call, cancellationToken);
        return calls.End();
    }

    /// <summary>Processes items one at a time. Failures are thrown after the last item.</summary>
    public static Task EachAsync<T>(
        IReadOnlyCollection<T> items,
        Func<T, Task> call,
        CancellationToken cancellationToken
    ) =>
        CountAsync(
            items,
            limit: 1,
            async item =>
            {
                await call(item);
                return true;
            },
            cancellationToken
        );

    /// <summary>Runs the independent steps of a sweep in order. Failures are thrown after the last step.</summary>
    public static Task StepsAsync(IReadOnlyCollection<Func<Task>> steps, CancellationToken cancellationToken) =>
        EachAsync(steps, step => step(), cancellationToken);

    /// <summary>Calls for items as they come, those of one key in their order; the first failure ends all.</summary>
    public static Task InOrderAsync<T, TKey>(
        IAsyncEnumerable<T> items,
        Func<T, TKey> keyOf,
        int limit,
        Func<T, Task> call,
        CancellationToken cancellationToken
    )
        where TKey : notnull
    {
        var latest = new ConcurrentDictionary<TKey, Task>();
        var started = items.Select(item =>
            KeyValuePair.Create(
                keyOf(item),
                latest[keyOf(item)] = AfterAsync(latest.GetValueOrDefault(keyOf(item)), item)
            )
        );
        return Parallel.ForEachAsync(
            started,
            new ParallelOptions { MaxDegreeOfParallelism = limit, CancellationToken = cancellationToken },
            async (one, stop) =>
            {
                await one.Value.WaitAsync(stop);
                latest.TryRemove(one);
            }
        );

        async Task AfterAsync(Task? before, T item)
        {
            await (before ?? Task.CompletedTask).WaitAsync(cancellationToken);
            await call(item);
        }
    }

    /// <summary>Calls for each item; what fails is told by <see cref="End"/>, or at once when it is an outage.</summary>
    public async Task RunAsync<T>(
        IReadOnlyCollection<T> items,
        Func<T, Task<bool>> call,
        CancellationToken cancellationToken
    )
    {
        var queue = new ConcurrentQueue<T>(items);
        await Task.WhenAll(Enumerable.Range(0, Math.Min(limit, items.Count)).Select(_ => WorkAsync()));
        if (_outages >= MaxFailures)
        {
            End();
        }

        async Task WorkAsync()
        {
            while (Volatile.Read(ref _outages) < MaxFailures && queue.TryDequeue(out var item))
            {
                cancellationToken.ThrowIfCancellationRequested();
                try
                {
                    if (await call(item))
                    {
                        Interlocked.Increment(ref _count);
                    }
                }
                catch (Exception failure)
                    when (failure is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
                {
                    Interlocked.CompareExchange(ref _first, failure, comparand: null);
                    Interlocked.Increment(ref _failures);
                    if (!Failures.IsBadItem(failure))
                    {
                        Interlocked.Increment(ref _outages);
                    }
                }
            }
        }
    }

    /// <summary>How many calls returned true, once all were made.</summary>
    /// <exception cref="InvalidOperationException">Some failed; a single one is thrown as it was.</exception>
    public long End()
    {
        if (_failures > 1)
        {
            throw new InvalidOperationException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{_failures} éléments ont échoué, le premier ainsi : {_first!.Message}"
                ),
                _first
            );
        }

        if (_first is not null)
        {
            ExceptionDispatchInfo.Throw(_first);
        }

        return _count;
    }
}
