namespace Actors.Bench.Tallying;

/// <summary>
/// Measures the time from sending a scan until its response arrives, and until each of 50 reader pages receives it as a
/// live update. The baseline is a stub SignalR hub that responds immediately and broadcasts each scan.
/// </summary>
internal static class PushLatency
{
    private const int PageCount = 50;
    private const int CertificateCount = 5_000;
    private static readonly TimeSpan s_pushTimeout = TimeSpan.FromSeconds(15);

    /// <summary>The load levels to measure: scans per second, number of reader pages that scan, and duration.</summary>
    private static readonly (int PerSecond, int Scanning, int Seconds)[] s_loads =
    [
        (10, 1, 5),
        (100, 50, 5),
        (1_000, 50, 10),
        (1_000, 50, 10),
    ];

    /// <summary>
    /// The load during the warm-up, in which JIT compilation takes place. Its results are reported separately.
    /// </summary>
    private static readonly (int PerSecond, int Scanning, int Seconds) s_warmUp = (1_000, 50, 6);

    public static async Task RunAsync(string[] arguments)
    {
        if (arguments is [StubServer.StubModeArgument, var address])
        {
            await StubServer.ServeAsync(address);
            return;
        }

        Console.WriteLine(
            $"{"scans/s by pages", -26} {"reply, ms: p50", 15} {"p99", 8} {"push, ms: p50", 14} {"p99", 8} "
                + $"{"events pushed", 14} {"messages", 9} {"bytes/event", 11} {"API, cores", 14} {"client", 7}"
        );
        await MeasureBaselineAsync();
        await using var door = await TallyBenchFixture.StartAsync(PageCount);
        var certificates = await door.CreateCertificatesAsync(CertificateCount);
        using var server = Process.GetProcessById(door.Api.ProcessId);
        await MeasureAsync("warm-up: ", door.Api.BaseAddress, server, door.Readers, s_warmUp, () =>
            certificates[Random.Shared.Next(CertificateCount)]
        );
        foreach (var load in s_loads)
        {
            await MeasureAsync("", door.Api.BaseAddress, server, door.Readers, load, () =>
                certificates[Random.Shared.Next(CertificateCount)]
            );
        }
    }

    private static async Task MeasureBaselineAsync()
    {
        await using var bare = await StubServer.StartAsync();
        var readers = Enumerable.Range(0, PageCount).Select(_ => Guid.NewGuid().ToString()).ToArray();
        foreach (var load in s_loads.Prepend(s_warmUp))
        {
            await MeasureAsync("bare: ", bare.Address, bare.Process, readers, load, () => Guid.NewGuid());
        }
    }

    private static async Task MeasureAsync(
        string what,
        Uri address,
        Process server,
        string[] readers,
        (int PerSecond, int Scanning, int Seconds) load,
        Func<object> certificate
    )
    {
        var run = new ScanSchedule(load.PerSecond * load.Seconds, load.PerSecond);
        var pages = await Task.WhenAll(
            readers.Select(reader => SimulatedReaderPage.ConnectAsync(address, reader, run))
        );
        await WaitForPushesAsync(pages, 1, TimeSpan.FromMilliseconds(500));
        var (serverBefore, clientBefore) = (GetCpuTime(server), Environment.CpuUsage.TotalTime);
        await run.SendAsync(number => pages[number % load.Scanning].ScanAsync(number, certificate()));
        await WaitForPushesAsync(pages, run.ScanCount * pages.Length, s_pushTimeout);
        var (serverAfter, clientAfter) = (GetCpuTime(server), Environment.CpuUsage.TotalTime);

        var (answers, pushes) = (
            LatencySamples.From(pages.SelectMany(page => page.ResponseTimesMs)),
            LatencySamples.From(pages.SelectMany(page => page.PushLatenciesMs))
        );
        Console.WriteLine(
            $"{$"{what}{load.PerSecond} by {load.Scanning}", -26} {answers.Percentile(0.5), 15:0.0} "
                + $"{answers.Percentile(0.99), 8:0.0} "
                + $"{pushes.Percentile(0.5), 14:0.0} {pushes.Percentile(0.99), 8:0.0} "
                + $"{(double)pushes.Count / run.ScanCount / pages.Length, 14:P1} "
                + $"{pages.Sum(page => page.MessageCount), 9} "
                + $"{(double)pages.Sum(page => page.BytesReceived) / Math.Max(1, pushes.Count), 11:0} "
                + $"{(serverAfter - serverBefore) / TimeSpan.FromSeconds(load.Seconds), 14:0.00} "
                + $"{(clientAfter - clientBefore) / TimeSpan.FromSeconds(load.Seconds), 7:0.00}"
        );
        foreach (var page in pages)
        {
            await page.DisposeAsync();
        }
    }

    /// <summary>Waits until this many pushes have arrived or the timeout elapses.</summary>
    private static async Task WaitForPushesAsync(SimulatedReaderPage[] pages, int pushes, TimeSpan timeout)
    {
        var started = Stopwatch.GetTimestamp();
        while (pages.Sum(page => page.PushLatenciesMs.Count) < pushes && Stopwatch.GetElapsedTime(started) < timeout)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System);
        }
    }

    private static TimeSpan GetCpuTime(Process process)
    {
        process.Refresh();
        return process.TotalProcessorTime;
    }
}
