using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace Actors;

/// <summary>
/// Processes many items with bounded concurrency. A failed item does not stop the others, unless so many fail that an
/// outage is likely.
/// </summary>
/// <param name="limit">The maximum number of concurrent calls.</param>
public sealed class FanOut(int limit)
{
    /// <summary>
    /// The usual limit for calls to many grains. It is high enough that their writes share commits, and low enough that
    /// one batch does not delay other requests.
    /// </summary>
    public const int DefaultLimit = 64;

    /// <summary>
    /// The number of failures after which no more calls start. Failures that are caused by an item's own data (see
    /// <see cref="Failures.IsCausedByInvalidItem"/>) do not count.
    /// </summary>
    public const int MaxOutageFailures = 100;

    private Exception? _firstException;
    private int _failureCount;
    private int _outageCount;
    private long _trueResultCount;

    /// <summary>
    /// Runs a call for each item, and returns how many calls returned true. If calls fail, the exception is thrown
    /// after the remaining items have been processed.
    /// </summary>
    public static async Task<long> RunAndCountAsync<T>(
        IReadOnlyCollection<T> items,
        int limit,
        Func<T, Task<bool>> call,
        CancellationToken cancellationToken
    )
    {
        var calls = new FanOut(limit);
        await calls.RunAsync(items, call, cancellationToken);
        return calls.GetCountOrThrow();
    }

    /// <summary>Returns the result of a call for each item, in order. It stops at the first failure.</summary>
    public static async Task<ImmutableArray<TResult>> SelectAsync<T, TResult>(
        IEnumerable<T> items,
        Func<T, Task<TResult>> call
    )
    {
        var results = new List<TResult>();
        foreach (var chunk in items.Chunk(DefaultLimit))
        {
            results.AddRange(await Task.WhenAll(chunk.Select(call)));
        }

        return [.. results];
    }

    /// <summary>Processes items one at a time. Failures are thrown after the last item.</summary>
    public static Task ForEachSequentiallyAsync<T>(
        IReadOnlyCollection<T> items,
        Func<T, Task> call,
        CancellationToken cancellationToken
    ) =>
        RunAndCountAsync(
            items,
            limit: 1,
            async item =>
            {
                await call(item);
                return true;
            },
            cancellationToken
        );

    /// <summary>Runs independent steps in order, even if one fails. Failures are thrown after the last step.</summary>
    public static Task RunStepsAsync(IReadOnlyCollection<Func<Task>> steps, CancellationToken cancellationToken) =>
        ForEachSequentiallyAsync(steps, step => step(), cancellationToken);

    /// <summary>
    /// Processes a stream of items concurrently, preserving the order of items that have the same key. Stops at the
    /// first failure.
    /// </summary>
    public static Task ForEachByKeyAsync<T, TKey>(
        IAsyncEnumerable<T> items,
        Func<T, TKey> keySelector,
        int limit,
        Func<T, Task> call,
        CancellationToken cancellationToken
    )
        where TKey : notnull
    {
        var latest = new ConcurrentDictionary<TKey, Task>();
        var started = items.Select(item =>
        {
            var key = keySelector(item);
            var task = AfterAsync(latest.GetValueOrDefault(key), item);
            latest[key] = task;
            return KeyValuePair.Create(key, task);
        });
        return Parallel.ForEachAsync(
            started,
            new ParallelOptions { MaxDegreeOfParallelism = limit, CancellationToken = cancellationToken },
            async (entry, loopCancellation) =>
            {
                await entry.Value.WaitAsync(loopCancellation);
                latest.TryRemove(entry);
            }
        );

        async Task AfterAsync(Task? previous, T item)
        {
            if (previous is not null)
            {
                await previous.WaitAsync(cancellationToken);
            }

            await call(item);
        }
    }

    /// <summary>
    /// Runs a call for each item. Exceptions are collected, and <see cref="GetCountOrThrow"/> throws them later. After
    /// <see cref="MaxOutageFailures"/> failures, this method stops early and throws.
    /// </summary>
    public async Task RunAsync<T>(
        IReadOnlyCollection<T> items,
        Func<T, Task<bool>> call,
        CancellationToken cancellationToken
    )
    {
        var queue = new ConcurrentQueue<T>(items);
        await Task.WhenAll(Enumerable.Range(0, Math.Min(limit, items.Count)).Select(_ => WorkAsync()));
        if (_outageCount >= MaxOutageFailures)
        {
            GetCountOrThrow();
        }

        async Task WorkAsync()
        {
            while (Volatile.Read(ref _outageCount) < MaxOutageFailures && queue.TryDequeue(out var item))
            {
                cancellationToken.ThrowIfCancellationRequested();
                try
                {
                    if (await call(item))
                    {
                        Interlocked.Increment(ref _trueResultCount);
                    }
                }
                catch (Exception exception)
                    when (exception is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
                {
                    Interlocked.CompareExchange(ref _firstException, exception, comparand: null);
                    Interlocked.Increment(ref _failureCount);
                    if (!Failures.IsCausedByInvalidItem(exception))
                    {
                        Interlocked.Increment(ref _outageCount);
                    }
                }
            }
        }
    }

    /// <summary>Returns how many calls returned true, or throws if any call failed.</summary>
    /// <exception cref="InvalidOperationException">
    /// Several calls failed. If only one failed, its exception is rethrown instead.
    /// </exception>
    public long GetCountOrThrow()
    {
        if (_failureCount > 1)
        {
            throw new InvalidOperationException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{_failureCount} items failed. The first error was: {_firstException!.Message}"
                ),
                _firstException
            );
        }

        if (_firstException is not null)
        {
            ExceptionDispatchInfo.Throw(_firstException);
        }

        return _trueResultCount;
    }
}
