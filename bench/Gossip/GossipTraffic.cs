using Actors.Bench.Tallying;

namespace Actors.Bench.Gossip;

/// <summary>
/// Measures the network traffic and idle CPU time of gossip, the mechanism by which readers share scans in the silos'
/// memory. Runs two silos and an API process, connected through TCP proxies that count bytes.
/// </summary>
internal static class GossipTraffic
{
    private const int IdleReaderCount = 1_000;
    private const int ScanningReaderCount = 200;
    private static readonly TimeSpan s_settleTime = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan s_idleDuration = TimeSpan.FromSeconds(30);
    private static readonly (int PerSecond, int Seconds)[] s_loads = [(50, 8), (50, 10), (200, 10)];

    public static async Task RunAsync()
    {
        await using var cluster = await ProcessCluster.StartAsync(silos: 2, apis: 1, CancellationToken.None);
        var api = cluster.Apis[0].Process;
        using var client = api.CreateClient();
        Console.WriteLine("| | silos, processor s/min | API process | bytes/s between the silos |");
        Console.WriteLine("|---|---:|---:|---:|");
        await MeasureIdleAsync(cluster, "no readers");
        var (readers, certificates) = await GossipBench.CreateReadersAndCertificatesAsync(client, IdleReaderCount);
        var nothing = new ScanSchedule(1, 1);
        var pages = await Task.WhenAll(
            readers.Select(reader => SimulatedReaderPage.ConnectAsync(api.BaseAddress, reader, nothing))
        );
        await Task.Delay(s_settleTime, TimeProvider.System);
        var (_, atRest) = await MeasureIdleAsync(cluster, $"{IdleReaderCount:N0} connected pages, no scans");
        foreach (var page in pages)
        {
            await page.DisposeAsync();
        }

        Console.WriteLine();
        Console.WriteLine(
            "| scans/s | bytes between the silos per event, excluding idle traffic | per reader of 200 | "
                + "pushed to each page per event |"
        );
        Console.WriteLine("|---:|---:|---:|---:|");
        var next = 0;
        foreach (var load in s_loads)
        {
            await MeasureLoadAsync(cluster, readers[..ScanningReaderCount], load, atRest, () =>
                certificates[next++ % certificates.Length]
            );
        }
    }

    private static async Task<(double Processor, double BytesPerSecond)> MeasureIdleAsync(
        ProcessCluster cluster,
        string what
    )
    {
        var silos = GetSiloCpuTime(cluster);
        var server = GetApiCpuTime(cluster);
        var bytes = GetBytesBetweenSilos(cluster);
        var started = Stopwatch.GetTimestamp();
        await Task.Delay(s_idleDuration, TimeProvider.System);
        var minutes = Stopwatch.GetElapsedTime(started).TotalMinutes;
        var perMinute = (GetSiloCpuTime(cluster) - silos).TotalSeconds / minutes;
        var perSecond = (GetBytesBetweenSilos(cluster) - bytes) / minutes / 60;
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {what} | {perMinute:0.0} | {(GetApiCpuTime(cluster) - server).TotalSeconds / minutes:0.0} "
                    + $"| {perSecond:0} |"
            )
        );
        return (perMinute, perSecond);
    }

    private static async Task MeasureLoadAsync(
        ProcessCluster cluster,
        string[] readers,
        (int PerSecond, int Seconds) load,
        double idleBytesPerSecond,
        Func<Guid> certificate
    )
    {
        var run = new ScanSchedule(load.PerSecond * load.Seconds, load.PerSecond);
        var times = new ArrivalTimes(run.ScanCount, readers.Length);
        var pages = await Task.WhenAll(
            readers.Select(
                (reader, i) =>
                    SimulatedReaderPage.ConnectAsync(
                        cluster.Apis[0].Process.BaseAddress,
                        reader,
                        run,
                        (scan, now) => times.RecordAcknowledgement(scan, now),
                        (scan, now) => times.RecordArrival(scan, i, now)
                    )
            )
        );
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System);
        var (bytes, started) = (GetBytesBetweenSilos(cluster), Stopwatch.GetTimestamp());
        await run.SendAsync(number => pages[number % pages.Length].ScanAsync(number, certificate()));
        await times.WaitForArrivalsAsync(TimeSpan.FromSeconds(20));
        var perEvent =
            (
                GetBytesBetweenSilos(cluster)
                - bytes
                - idleBytesPerSecond * Stopwatch.GetElapsedTime(started).TotalSeconds
            ) / run.ScanCount;
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {load.PerSecond} | {perEvent:0} | {perEvent / readers.Length:0.0} | "
                    + $"{(double)pages.Sum(page => page.BytesReceived) / run.ScanCount / pages.Length:0} |"
            )
        );
        foreach (var page in pages)
        {
            await page.DisposeAsync();
        }
    }

    /// <summary>
    /// Returns the bytes exchanged between the silos in both directions, including calls to certificate and counter
    /// grains.
    /// </summary>
    private static long GetBytesBetweenSilos(ProcessCluster cluster) =>
        cluster.Silos.Sum(silo =>
            cluster
                .Silos.Where(other => other != silo)
                .Sum(other => silo.SiloPortRelay.GetBytesForwarded(other.Process.ProcessId))
        );

    private static TimeSpan GetSiloCpuTime(ProcessCluster cluster) =>
        cluster.Silos.Aggregate(TimeSpan.Zero, (sum, silo) => sum + ProcessUsage.Read(silo.Process.ProcessId).CpuTime);

    private static TimeSpan GetApiCpuTime(ProcessCluster cluster) =>
        ProcessUsage.Read(cluster.Apis[0].Process.ProcessId).CpuTime;
}
