namespace Actors.Bench.Storage;

/// <summary>Runs concurrent callers that each repeat an operation and wait for it to complete.</summary>
internal static class ConcurrentLoad
{
    /// <summary>
    /// Repeats the operation for the given duration, and returns the operations per second. The operation's argument is
    /// the index of its caller.
    /// </summary>
    public static async Task<double> MeasureRateAsync(int callers, TimeSpan duration, Func<int, Task> operation)
    {
        var count = 0L;
        var started = Stopwatch.GetTimestamp();
        await Task.WhenAll(Enumerable.Range(0, callers).Select(caller => Task.Run(() => RepeatAsync(caller))));
        return count / Stopwatch.GetElapsedTime(started).TotalSeconds;

        async Task RepeatAsync(int caller)
        {
            var own = 0L;
            while (Stopwatch.GetElapsedTime(started) < duration)
            {
                await operation(caller);
                own++;
            }

            Interlocked.Add(ref count, own);
        }
    }
}
