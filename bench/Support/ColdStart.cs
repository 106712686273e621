namespace Actors.Bench.Support;

/// <summary>
/// Measures the time and CPU time until a process responds, and its idle memory. If <c>ACTORS_BASELINE</c> names the
/// published programs of another commit, the two versions take turns.
/// </summary>
internal sealed class ColdStart(string name, ApiProcess api)
{
    private const int Rounds = 9;
    private const int DefaultIdleMinutes = 6;

    private readonly LatencySamples _starts = new();
    private readonly List<double> _cpuMilliseconds = [];

    /// <param name="arguments">Optionally, the number of idle minutes.</param>
    public static async Task RunAsync(string[] arguments)
    {
        var idleMinutes = arguments is [var text] ? int.Parse(text, CultureInfo.InvariantCulture) : DefaultIdleMinutes;
        await using var current = await ApiProcess.StartAsync(CancellationToken.None);
        await using var baseline = Environment.GetEnvironmentVariable("ACTORS_BASELINE") is { } folder
            ? await ApiProcess.StartPublishedAsync(folder, CancellationToken.None)
            : null;
        List<ColdStart> versions = [new("this commit", current)];
        if (baseline is not null)
        {
            versions.Add(new("baseline", baseline));
        }

        for (var round = 0; round < Rounds; round++)
        {
            foreach (var version in versions)
            {
                await version.MeasureStartAsync();
            }
        }

        versions.ForEach(version => version.PrintStartTime());
        await Task.WhenAll(versions.Select(version => version.WatchIdleAsync(idleMinutes)));
    }

    /// <remarks>The process is killed afterwards, so that it does not slow down the other version's start.</remarks>
    private async Task MeasureStartAsync()
    {
        await api.KillAsync();
        var startedAt = Stopwatch.GetTimestamp();
        await api.RestartAsync(CancellationToken.None);
        _starts.AddElapsedSince(startedAt);
        _cpuMilliseconds.Add(ProcessUsage.Read(api.ProcessId).CpuTime.TotalMilliseconds);
        await api.KillAsync();
    }

    private void PrintStartTime() =>
        Console.WriteLine(
            $"{name, -12} start to /readyz: median {_starts.Percentile(0.5):0} ms (polled every 50 ms), "
                + $"CPU time {LatencySamples.From(_cpuMilliseconds).Percentile(0.5):0} ms"
        );

    private async Task WatchIdleAsync(int minutes)
    {
        await api.RestartAsync(CancellationToken.None);
        for (var minute = 1; minute <= minutes; minute++)
        {
            await Task.Delay(TimeSpan.FromMinutes(1), TimeProvider.System);
            var memory = ProcessMemory.Read(api.ProcessId);
            Console.WriteLine(
                $"{name, -12} idle for {minute} min: {memory.Resident} MB resident, {memory.Anonymous} MB anonymous"
            );
        }
    }
}
