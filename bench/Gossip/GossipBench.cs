using Actors.Bench.Tallying;

namespace Actors.Bench.Gossip;

/// <summary>
/// Measures how soon a scan reaches the other reader pages after the API has acknowledged it. Uses 200 readers and
/// 10,000 certificates of one campaign, which is placed on one of two silos.
/// The baseline is Passerelle's protocol, which polls every 10 s.
/// </summary>
/// <remarks>The campaign runs on one of the silos, as in production, so no scan travels between them.</remarks>
internal static class GossipBench
{
    private const int ReaderCount = 200;
    private const int CertificateCount = 10_000;
    private static readonly TimeSpan s_arrivalTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_pollPeriod = TimeSpan.FromSeconds(10);

    /// <summary>The load levels to measure: scans per second and duration. The first level is a warm-up.</summary>
    private static readonly (int PerSecond, int Seconds)[] s_loads =
    [
        (100, 10),
        (50, 10),
        (100, 10),
        (200, 15),
        (400, 15),
    ];

    public static async Task RunAsync()
    {
        await using var server = await PostgresServer.StartAsync();
        var database = await server.CreateDatabaseAsync();
        await using var first = await SiloProcess.StartAsync(database, CancellationToken.None);
        await using var second = await SiloProcess.StartAsync(database, CancellationToken.None);
        List<SiloProcess> silos = [first, second];
        await using var api = await ApiProcess.StartAsync(
            CancellationToken.None,
            "--ConnectionStrings:Actors",
            database
        );
        await using var campaign = await TallyBenchFixture.CreateCampaignAsync(api, "gossip", ReaderCount);
        var readers = campaign.Readers;
        var certificates = await campaign.CreateCertificatesAsync(CertificateCount);
        Console.WriteLine(
            $"{ReaderCount} pages, {CertificateCount:N0} certificates, 2 silos, 1 API process, PostgreSQL, all "
                + "on this machine. Times from the acknowledgement."
        );
        Console.WriteLine();
        Console.WriteLine(
            "| target scans/s | achieved | acknowledged p50, ms | p99 | one given page p50 | p99 | known by "
                + "all p50 | p99 | events missing | silos, cores | API process | pages |"
        );
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|");
        var next = -1;
        foreach (var load in s_loads)
        {
            await MeasureAsync(api, silos, readers, load, () =>
                certificates[Interlocked.Increment(ref next) % certificates.Length]
            );
        }

        Console.WriteLine();
        await MeasurePollingAsync(campaign.Client, api.BaseAddress, silos, readers, 100, 25, () =>
            certificates[Interlocked.Increment(ref next) % certificates.Length]
        );
    }

    private static async Task MeasureAsync(
        ApiProcess api,
        List<SiloProcess> silos,
        string[] readers,
        (int PerSecond, int Seconds) load,
        Func<Guid> certificate
    )
    {
        var run = new ScanSchedule(load.PerSecond * load.Seconds, load.PerSecond);
        var times = new ArrivalTimes(run.ScanCount, readers.Length);
        var pages = await Task.WhenAll(
            readers.Select(
                (reader, i) =>
                    SimulatedReaderPage.ConnectAsync(
                        api.BaseAddress,
                        reader,
                        run,
                        (scan, now) => times.RecordAcknowledgement(scan, now),
                        (scan, now) => times.RecordArrival(scan, i, now)
                    )
            )
        );
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System);
        var before = GetSiloCpuTime(silos);
        var (apiBefore, clientBefore) = (ProcessUsage.Read(api.ProcessId).CpuTime, Environment.CpuUsage.TotalTime);
        var started = Stopwatch.GetTimestamp();
        await run.SendAsync(number => pages[number % pages.Length].ScanAsync(number, certificate()));
        await times.WaitForArrivalsAsync(s_arrivalTimeout);
        var elapsed = Stopwatch.GetElapsedTime(started);
        var (used, apiUsed, clientUsed) = (
            (GetSiloCpuTime(silos) - before) / elapsed,
            (ProcessUsage.Read(api.ProcessId).CpuTime - apiBefore) / elapsed,
            (Environment.CpuUsage.TotalTime - clientBefore) / elapsed
        );
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {load.PerSecond} | {times.ScansPerSecond:0} | {times.FormatLatencies(run)} | {times.MissingArrivalCount} | "
                    + $"{used:0.00} | {apiUsed:0.00} | {clientUsed:0.00} |"
            )
        );
        foreach (var page in pages)
        {
            await page.DisposeAsync();
        }
    }

    /// <summary>Measures Passerelle's protocol: every 10 s, each reader requests all events since its cursor.</summary>
    private static async Task MeasurePollingAsync(
        HttpClient client,
        Uri server,
        List<SiloProcess> silos,
        string[] readers,
        int perSecond,
        int seconds,
        Func<Guid> certificate
    )
    {
        var run = new ScanSchedule(perSecond * seconds, perSecond);
        var times = new ArrivalTimes(run.ScanCount, readers.Length);
        var scanners = await Task.WhenAll(
            readers
                .Take(20)
                .Select(reader =>
                    SimulatedReaderPage.ConnectAsync(server, reader, run, (scan, now) =>
                        times.RecordAcknowledgement(scan, now)
                    )
                )
        );
        using var stop = new CancellationTokenSource();
        var before = GetSiloCpuTime(silos);
        var started = Stopwatch.GetTimestamp();
        var polling = Task.WhenAll(
            readers.Select((reader, i) => MeasurePollingAsync(client, reader, i, run, times, stop.Token))
        );
        await run.SendAsync(number => scanners[number % scanners.Length].ScanAsync(number, certificate()));
        await times.WaitForArrivalsAsync(s_arrivalTimeout);
        await stop.CancelAsync();
        var bytes = (await polling).Sum();
        var used = (GetSiloCpuTime(silos) - before) / Stopwatch.GetElapsedTime(started);
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {perSecond}, every reader polls every 10 s | {times.ScansPerSecond:0} | {times.FormatLatencies(run)} | "
                    + $"{times.MissingArrivalCount} | {used:0.00} | | |"
            )
        );
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Polling: {(double)bytes / run.ScanCount / readers.Length:0} bytes per event and reader."
            )
        );
        foreach (var page in scanners)
        {
            await page.DisposeAsync();
        }
    }

    private static async Task<long> MeasurePollingAsync(
        HttpClient client,
        string reader,
        int index,
        ScanSchedule run,
        ArrivalTimes times,
        CancellationToken cancellationToken
    )
    {
        var (bytes, since) = (0L, (object)TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());
        try
        {
            await Task.Delay(s_pollPeriod * Random.Shared.NextDouble(), TimeProvider.System, cancellationToken);
            using var timer = new PeriodicTimer(s_pollPeriod);
            do
            {
                var more = true;
                while (more)
                {
                    using var response = await client.PostAsJsonAsync(
                        $"/pointage/?uuid={reader}",
                        new
                        {
                            events = Array.Empty<object>(),
                            since,
                            limit = 1_000,
                        },
                        cancellationToken
                    );
                    var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
                    bytes += body.Length;
                    var data = JsonDocument.Parse(body).RootElement.GetProperty("data");
                    foreach (var row in data.GetProperty("events").EnumerateArray())
                    {
                        times.RecordArrivalByEventId(row.GetProperty("event").GetString()!, run, index);
                    }

                    since = data.GetProperty("timestamp").Clone();
                    more = data.GetProperty("more").GetBoolean();
                }
            } while (await timer.WaitForNextTickAsync(cancellationToken));
        }
        catch (OperationCanceledException)
        {
            // The run is over.
        }

        return bytes;
    }

    private static TimeSpan GetSiloCpuTime(List<SiloProcess> silos) =>
        silos.Aggregate(TimeSpan.Zero, (sum, silo) => sum + ProcessUsage.Read(silo.ProcessId).CpuTime);
}
