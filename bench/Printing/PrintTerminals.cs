namespace Actors.Bench.Printing;

/// <summary>
/// Measures how soon a job submitted with POST /qr reaches its terminal, how much memory the API uses per idle
/// terminal, and how soon terminals reconnect after an API crash.
/// </summary>
internal static class PrintTerminals
{
    private const int ReconnectingTerminalCount = 500;
    private const int IdleTerminalCount = 4_000;
    private static readonly TimeSpan s_settleTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(100);

    public static async Task RunAsync()
    {
        await using var server = await ApiProcess.StartAsync(CancellationToken.None, "--MAX_PAGE_COUNT", "50");
        using var shop = new PrintBenchSetup(server);
        await shop.CreateMemberAsync();
        using var client = server.CreateClient(admin: false);
        var terminals = new List<BenchTerminal>();
        Console.WriteLine("from POST /qr to the job's frame at the terminal (print-api: p50 240 ms, p99 496 ms)");
        foreach (var count in (int[])[1, 100, 1_000])
        {
            var connecting = Stopwatch.GetTimestamp();
            var added = await AddTerminalsAsync(server, shop, terminals, count - terminals.Count);
            var connected = Stopwatch.GetElapsedTime(connecting);
            await PrintJobs.RunAsync(shop, terminals, _ => client, PrintJobs.WarmUpJobs);
            Console.WriteLine(
                $"{count, 6} terminals: "
                    + $"{await PrintJobs.RunAsync(shop, terminals, _ => client, PrintJobs.MeasuredJobs)}; the last "
                    + $"{added} connected in {connected.TotalMilliseconds:0} ms"
            );
        }

        await MeasureIdleMemoryAsync(server, shop, terminals);
        await MeasureReconnectAsync(server, terminals);
        foreach (var terminal in terminals)
        {
            await terminal.DisposeAsync();
        }
    }

    /// <summary>
    /// Connects more terminals and measures how much memory each one adds. The thousand terminals that are already
    /// connected are not counted, because their memory includes the initial growth of shared pools and caches.
    /// </summary>
    private static async Task MeasureIdleMemoryAsync(
        ApiProcess server,
        PrintBenchSetup shop,
        List<BenchTerminal> terminals
    )
    {
        await Task.Delay(s_settleTime, TimeProvider.System);
        var before = server.ResidentBytes;
        var added = await AddTerminalsAsync(server, shop, terminals, IdleTerminalCount);
        await Task.Delay(s_settleTime, TimeProvider.System);
        var after = server.ResidentBytes;
        Console.WriteLine(
            $"{added} more idle terminals: {(after - before) / added / 1000.0:0.0} KB each; the API process "
                + $"uses {after / 1_000_000} MB"
        );
    }

    private static async Task<int> AddTerminalsAsync(
        ApiProcess server,
        PrintBenchSetup shop,
        List<BenchTerminal> terminals,
        int count
    )
    {
        var added = (await shop.CreateTerminalsAsync(count))
            .Select(token => new BenchTerminal(server.BaseAddress, token))
            .ToList();
        await Parallel.ForEachAsync(
            added,
            new ParallelOptions { MaxDegreeOfParallelism = ReconnectingTerminalCount },
            async (terminal, _) => await terminal.ConnectAsync()
        );
        terminals.AddRange(added);
        return count;
    }

    private static async Task MeasureReconnectAsync(ApiProcess server, List<BenchTerminal> terminals)
    {
        var some = terminals.Take(ReconnectingTerminalCount).ToList();
        foreach (var terminal in terminals.Skip(ReconnectingTerminalCount))
        {
            await terminal.DisposeAsync();
        }

        terminals.RemoveRange(ReconnectingTerminalCount, terminals.Count - ReconnectingTerminalCount);
        await server.KillAsync();
        var coming = some.Select(terminal => terminal.ReconnectAsync(s_retryDelay)).ToList();
        var start = Stopwatch.GetTimestamp();
        await server.RestartAsync(CancellationToken.None, "--MAX_PAGE_COUNT", "50");
        var up = Stopwatch.GetElapsedTime(start);
        await Task.WhenAll(coming);
        var served = Stopwatch.GetElapsedTime(start);
        Console.WriteLine(
            $"kill -9 with {some.Count} terminals that retry every {s_retryDelay.TotalMilliseconds:0} ms: the "
                + $"API process responds after {up.TotalMilliseconds:0} ms, all show a code "
                + $"{(served - up).TotalMilliseconds:0} ms later"
        );
    }
}
