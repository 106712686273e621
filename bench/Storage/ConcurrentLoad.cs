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

    /// <summary>
    /// Runs a fixed number of operations, and returns the elapsed time and the CPU time of the whole process.
    /// </summary>
    public static async Task<(TimeSpan Elapsed, TimeSpan Processor)> MeasureFixedCountAsync(
        int callers,
        int operations,
        Func<int, Task> operation
    )
    {
        var left = operations;
        var processor = Environment.CpuUsage.TotalTime;
        var started = Stopwatch.GetTimestamp();
        await Task.WhenAll(Enumerable.Range(0, callers).Select(caller => Task.Run(() => RepeatAsync(caller))));
        return (Stopwatch.GetElapsedTime(started), Environment.CpuUsage.TotalTime - processor);

        async Task RepeatAsync(int caller)
        {
            while (Interlocked.Decrement(ref left) >= 0)
            {
                await operation(caller);
            }
        }
    }
}
