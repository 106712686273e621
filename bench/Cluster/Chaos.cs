namespace Actors.Bench.Cluster;

/// <summary>
/// Runs a cluster under scan load and injects random faults: killed, frozen or partitioned silos, killed API
/// processes, database restarts and failovers, and Redis restarts. Afterwards, checks every response that the clients
/// received against the scan log and the entry rules. The campaign has a zone for each entry policy.
/// </summary>
internal sealed class Chaos(ProcessCluster cluster, ScanLoad load, ChaosPages pages, ChaosFaults faults)
{
    private const int SiloCount = 3;
    private const int ApiCount = 2;
    private const int ReaderCount = 12;
    private const int DefaultKillCount = 30;
    private const int ScansBetweenFaults = 5;
    private const string CampaignSlug = "chaos";

    /// <param name="arguments">
    /// <c>--kills N</c>, <c>--seed S</c> and <c>--log F</c>, where F is a folder for the process logs and the timeline.
    /// <c>--redis</c> keeps the membership in Redis.
    /// </param>
    public static async Task RunAsync(string[] arguments)
    {
        var kills = GetIntOption(arguments, "--kills") ?? DefaultKillCount;
        var seed = GetIntOption(arguments, "--seed") ?? Random.Shared.Next();
        Console.WriteLine($"{kills} rounds of faults, --seed {seed}");
        await using var cluster = arguments.Contains("--redis", StringComparer.Ordinal)
            ? await ProcessCluster.StartWithRedisAsync(SiloCount, ApiCount, CancellationToken.None)
            : await ProcessCluster.StartAsync(SiloCount, ApiCount, CancellationToken.None);
        var venue = await TestCampaign.CreateWithZonesAsync(
            cluster.Apis[0].Process.BaseAddress,
            ApiProcess.AdminToken,
            CampaignSlug,
            ReaderCount,
            CancellationToken.None
        );
        Uri[] servers = [.. cluster.Apis.Select(api => api.Process.BaseAddress)];
        var started = TimeProvider.System.GetTimestamp();
        await using var load = ScanLoad.Start(venue, servers, new ScanHistory());
        await using var pages = ChaosPages.Open(venue, [.. cluster.Apis.Select(api => api.Process)]);
        var exits = new ChaosExits(cluster);
        var chaos = new Chaos(cluster, load, pages, new ChaosFaults(cluster, exits, new Random(seed)));
        try
        {
            await chaos.RunAsync(kills);
            await load.StopAsync(CancellationToken.None);
        }
        finally
        {
            Console.WriteLine(exits.FormatReport());
            if (GetOption(arguments, "--log") is { } folder)
            {
                ChaosLog.Write(folder, cluster, chaos.Timeline);
            }
        }

        var violations = await CampaignChecker.FindViolationsAsync(
            venue,
            servers,
            load.History,
            await StoredScanLog.ReadAsync(cluster.DatabaseConnectionString, CampaignSlug, CancellationToken.None),
            CancellationToken.None
        );
        Console.WriteLine(
            $"in {TimeProvider.System.GetElapsedTime(started).TotalSeconds:N0} s: "
                + $"{string.Join(", ", chaos.FaultCounts.Select(fault => $"{fault.Value} {fault.Key}"))}"
        );
        Console.WriteLine(
            load.History.FormatReport(
                violations,
                chaos.LongestWaitsByFault.Values.SelectMany(times => times).Max(wait => wait.Confirmation)
            )
        );
        Console.WriteLine(
            $"{"median and longest wait", -30}{"count", 6}{"any response", 18}{"a confirmed scan", 18}{"a push", 18}"
        );
        foreach (var (fault, times) in chaos.LongestWaitsByFault)
        {
            Console.WriteLine(
                $"{fault, -30}{times.Count, 6}{FormatMedianAndMax(times.Select(wait => wait.Response)), 18}"
                    + $"{FormatMedianAndMax(times.Select(wait => wait.Confirmation)), 18}"
                    + $"{FormatMedianAndMax(times.Select(wait => wait.Push)), 18}"
            );
        }

        Environment.ExitCode = violations.IsEmpty ? 0 : 1;
    }

    /// <summary>How often each fault was injected.</summary>
    public SortedDictionary<string, int> FaultCounts { get; } = new(StringComparer.Ordinal);

    /// <summary>One line for each injected fault, with the waiting times that it caused.</summary>
    public List<string> Timeline { get; } = [];

    /// <summary>The interruptions that each kind of fault caused, with one entry per injection.</summary>
    public SortedDictionary<string, List<FaultWaits>> LongestWaitsByFault { get; } = new(StringComparer.Ordinal);

    private static string FormatMedianAndMax(IEnumerable<TimeSpan> times) =>
        $"{times.Order().ElementAt(times.Count() / 2).TotalSeconds:N2} s{times.Max().TotalSeconds, 7:N2} s";

    private static int? GetIntOption(string[] arguments, string name) =>
        GetOption(arguments, name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : null;

    private static string? GetOption(string[] arguments, string name) =>
        Array.IndexOf(arguments, name) is >= 0 and var at ? arguments[at + 1] : null;

    private async Task RunAsync(int kills)
    {
        await load.WaitForAcknowledgementsAsync(ScansBetweenFaults, CancellationToken.None);
        for (var round = 0; round < kills; round++)
        {
            // Each round kills a silo, sometimes while a second silo has another fault. After recovery, the round may
            // inject one more fault.
            var kill = faults.CreateSiloKill(await cluster.FindScanningSiloAsync(CancellationToken.None));
            if (faults.ShouldAddConcurrentFault)
            {
                await InjectAndRecoverAsync("concurrent faults", () =>
                    Task.WhenAll(InjectAsync(kill), InjectAsync(faults.CreateFaultOnAnotherSilo()))
                );
            }
            else
            {
                await InjectAndRecoverAsync(kill.Name, () => InjectAsync(kill));
            }

            var host = await cluster.FindScanningSiloAsync(CancellationToken.None);
            if (faults.PickRandomFaultOrNone(host) is { } other)
            {
                await InjectAndRecoverAsync(other.Name, () => InjectAsync(other));
            }
        }
    }

    private async Task InjectAndRecoverAsync(string name, Func<Task> inject)
    {
        load.History.Gaps.GetAndResetLongestGap();
        pages.UpdateGaps.GetAndResetLongestGap();
        load.GetAndResetWaits();
        await inject();
        await Supervisor.WaitUntilHealthyAsync(cluster);
        await load.WaitForAcknowledgementsAsync(ScansBetweenFaults, CancellationToken.None);
        await pages.WaitForPushesAsync();
        if (!LongestWaitsByFault.TryGetValue(name, out var waits))
        {
            LongestWaitsByFault[name] = waits = [];
        }

        var (client, page) = (load.History.Gaps.GetAndResetLongestGap(), pages.UpdateGaps.GetAndResetLongestGap());
        waits.Add(new FaultWaits(load.GetAndResetWaits().Max(door => door.Response), client.Length, page.Length));
        Timeline.Add($"    client {client}\n    page   {page}");
    }

    private async Task InjectAsync(ChaosFault fault)
    {
        FaultCounts[fault.Name] = FaultCounts.GetValueOrDefault(fault.Name) + 1;
        Timeline.Add($"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff} {fault.Name}: {fault.Target}");
        await fault.RunAsync();
    }
}

/// <summary>The longest waits of any door during one fault.</summary>
/// <param name="Response">The wait for any response to a live scan, which has a deadline.</param>
/// <param name="Confirmation">The time without a confirmed scan, which lasts until the cluster has recovered.</param>
/// <param name="Push">The time without a live update on a reader page.</param>
internal sealed record FaultWaits(TimeSpan Response, TimeSpan Confirmation, TimeSpan Push);
