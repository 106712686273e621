namespace Actors.Bench.Width;

/// <summary>Measures what a running process uses for some work.</summary>
internal static class Meter
{
    private const int MostRepetitions = 30;

    /// <summary>The share of a core below which the process counts as idle.</summary>
    private const double IdleShare = 0.1;

    private static readonly TimeSpan s_samplePeriod = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_quietPeriod = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan s_longestSettling = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_repetitionBudget = TimeSpan.FromMilliseconds(500);

    /// <summary>Measures the work, and what the process does for it in the background afterwards.</summary>
    public static async Task<Cost> MeasureAsync(int processId, int items, Func<Task> work)
    {
        await WaitUntilIdleAsync(processId);
        return await SampleAsync(processId, items, work, () => WaitUntilIdleAsync(processId));
    }

    /// <summary>Repeats a read for half a second, and returns the median. The first time compiles its code.</summary>
    public static async Task<Cost> MeasureRepeatedAsync(int processId, Func<Task> read)
    {
        await read();
        var costs = new List<Cost>();
        var startedAt = Stopwatch.GetTimestamp();
        do
        {
            costs.Add(await SampleAsync(processId, items: 1, read, () => Task.CompletedTask));
        } while (costs.Count < MostRepetitions && Stopwatch.GetElapsedTime(startedAt) < s_repetitionBudget);

        return costs.OrderBy(cost => cost.CpuTime).ElementAt((costs.Count - 1) / 2);
    }

    public static async Task WaitUntilIdleAsync(int processId)
    {
        var startedAt = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(startedAt) < s_longestSettling)
        {
            var before = ProcessUsage.Read(processId);
            await Task.Delay(s_quietPeriod, TimeProvider.System);
            if (ProcessUsage.Read(processId).Since(before).CpuTime < s_quietPeriod * IdleShare)
            {
                return;
            }
        }
    }

    private static async Task<Cost> SampleAsync(int processId, int items, Func<Task> work, Func<Task> settle)
    {
        using var timer = new PeriodicTimer(s_samplePeriod);
        var peak = FindPeakAsync(processId, timer);
        var before = ProcessUsage.Read(processId);
        var startedAt = Stopwatch.GetTimestamp();
        await work();
        var elapsed = Stopwatch.GetElapsedTime(startedAt);
        await settle();
        var used = ProcessUsage.Read(processId).Since(before);
        timer.Dispose();
        return new(items, used.CpuTime, used.BytesWritten, await peak, elapsed);
    }

    private static async Task<long> FindPeakAsync(int processId, PeriodicTimer timer)
    {
        var peak = 0L;
        do
        {
            peak = Math.Max(peak, ProcessMemory.Read(processId).Anonymous);
        } while (await timer.WaitForNextTickAsync());

        return peak;
    }
}
