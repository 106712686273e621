namespace Actors.Bench.Printing;

/// <summary>
/// Measures printing on two silos and two API processes. Each job is submitted to one API process while its terminal is
/// connected to the other. Also measures how soon 500 terminals reconnect after their API process is killed.
/// </summary>
internal static class PrintCluster
{
    private const int KillCount = 5;
    private const int ReconnectingTerminalCount = 500;
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(100);

    public static async Task RunAsync()
    {
        await using var database = await PostgresServer.StartAsync();
        var connection = await database.CreateDatabaseAsync();
        await using var first = await StartSiloAsync(connection);
        await using var second = await StartSiloAsync(connection);
        await using var left = await ApiProcess.StartAsync(
            CancellationToken.None,
            "--ConnectionStrings:Actors",
            connection
        );
        await using var right = await ApiProcess.StartAsync(
            CancellationToken.None,
            "--ConnectionStrings:Actors",
            connection
        );
        ApiProcess[] servers = [left, right];
        using var shop = new PrintBenchSetup(left);
        await shop.CreateMemberAsync();
        var terminals = new List<BenchTerminal>();
        await MeasureJobsAsync(shop, servers, terminals);
        await MeasureFailoverAsync(connection, servers, terminals);
        foreach (var terminal in terminals)
        {
            await terminal.DisposeAsync();
        }
    }

    private static Task<SiloProcess> StartSiloAsync(string database) =>
        SiloProcess.StartAsync(
            database,
            CancellationToken.None,
            "--Cluster:Endpoint",
            $"127.0.0.1:{LoopbackPorts.Allocate()}"
        );

    private static async Task MeasureJobsAsync(
        PrintBenchSetup shop,
        ApiProcess[] servers,
        List<BenchTerminal> terminals
    )
    {
        using var left = servers[0].CreateClient(admin: false);
        using var right = servers[1].CreateClient(admin: false);
        HttpClient GetOtherClient(BenchTerminal terminal) =>
            terminal.ApiAddress == servers[0].BaseAddress ? right : left;
        Console.WriteLine(
            "2 silos, 2 API processes, PostgreSQL; from POST /qr at one process to the job's frame at a "
                + "terminal of the other"
        );
        foreach (var count in (int[])[1, 100, 1_000])
        {
            var added = (await shop.CreateTerminalsAsync(count - terminals.Count))
                .Select((token, i) => new BenchTerminal(servers[i % 2].BaseAddress, token))
                .ToList();
            await Parallel.ForEachAsync(
                added,
                new ParallelOptions { MaxDegreeOfParallelism = ReconnectingTerminalCount },
                async (terminal, _) => await terminal.ConnectAsync()
            );
            terminals.AddRange(added);
            // Warm up before measuring. The first round needs more warm-up jobs, because JIT compilation happens then.
            await PrintJobs.RunAsync(
                shop,
                terminals,
                GetOtherClient,
                count == 1 ? PrintJobs.MeasuredJobs - 1 : PrintJobs.WarmUpJobs
            );
            Console.WriteLine(
                $"{count, 6} terminals: "
                    + $"{await PrintJobs.RunAsync(shop, terminals, GetOtherClient, PrintJobs.MeasuredJobs)}"
            );
        }
    }

    /// <summary>
    /// Repeatedly kills (kill -9) the API process that the terminals are connected to, and measures how long they take
    /// to reconnect to the other one.
    /// </summary>
    private static async Task MeasureFailoverAsync(string database, ApiProcess[] servers, List<BenchTerminal> terminals)
    {
        var some = terminals
            .Where(terminal => terminal.ApiAddress == servers[0].BaseAddress)
            .Take(ReconnectingTerminalCount)
            .ToList();
        foreach (var terminal in terminals.Except(some).ToList())
        {
            await terminal.DisposeAsync();
            terminals.Remove(terminal);
        }

        var times = new List<double>();
        for (var death = 0; death < KillCount; death++)
        {
            var (dying, living) = (servers[death % 2], servers[(death + 1) % 2]);
            var start = Stopwatch.GetTimestamp();
            await dying.KillAsync();
            some.ForEach(terminal => terminal.ApiAddress = living.BaseAddress);
            await Task.WhenAll(some.Select(terminal => terminal.ReconnectAsync(s_retryDelay)));
            times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            await dying.RestartAsync(CancellationToken.None, "--ConnectionStrings:Actors", database);
        }

        Console.WriteLine(
            $"kill -9 of the API process with {some.Count} terminals, until all show a new code from the "
                + $"other, {KillCount} times: "
                + $"median {times.Order().ElementAt(KillCount / 2):0} ms, longest {times.Max():0} ms"
        );
    }
}
