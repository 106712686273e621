namespace Actors.Bench.Cluster;

/// <summary>
/// Runs a cluster under scan load beside busy loops, and adds a silo meanwhile. No healthy silo may be evicted.
/// </summary>
internal static class Overload
{
    private const int SiloCount = 3;
    private const int ReaderCount = 6;
    private const int BusyLoopCount = 20;
    private const int DefaultMinutes = 10;
    private const string CampaignSlug = "overload";

    /// <param name="arguments">The duration in minutes, followed by settings for all processes.</param>
    public static async Task RunAsync(string[] arguments)
    {
        var minutes = arguments is [var text, ..] ? int.Parse(text, CultureInfo.InvariantCulture) : DefaultMinutes;
        string[] settings = [.. arguments.Skip(1)];
        await using var cluster = await ProcessCluster.StartAsync(SiloCount, apis: 1, CancellationToken.None, settings);
        Uri[] servers = [cluster.Apis[0].Process.BaseAddress];
        var campaign = await TestCampaign.CreateAsync(
            servers[0],
            ApiProcess.AdminToken,
            CampaignSlug,
            ReaderCount,
            CancellationToken.None
        );
        await using var load = ScanLoad.Start(campaign, servers, new ScanHistory());
        var failedJoins = 0;
        await using var newcomer = new SupervisedSilo(async cancellationToken =>
        {
            try
            {
                return await SiloProcess.StartAsync(cluster.DatabaseConnectionString, cancellationToken, settings);
            }
            catch (InvalidOperationException exception)
            {
                failedJoins++;
                Console.WriteLine($"The fourth silo did not join: {exception.Message}");
                throw;
            }
        });

        var joinTime = await RunBesideBusyLoopsAsync(TimeSpan.FromMinutes(minutes), newcomer);

        await load.StopAsync(CancellationToken.None);
        var log = await StoredScanLog.ReadAsync(cluster.DatabaseConnectionString, CampaignSlug, CancellationToken.None);
        var violations = load.History.FindViolations(log);
        var evictions = cluster.Silos.Sum(silo => silo.CrashCount) + newcomer.CrashCount;
        Console.WriteLine($"{minutes} minutes beside {BusyLoopCount} busy loops: {evictions} silos evicted");
        Console.WriteLine(
            $"the fourth silo joined after {joinTime.TotalSeconds:N0} s and {failedJoins} failed attempts"
        );
        Console.WriteLine(load.History.FormatReport(violations, load.History.Gaps.GetAndResetLongestGap().Length));
        Environment.ExitCode = evictions + failedJoins == 0 && violations.IsEmpty ? 0 : 1;
    }

    /// <summary>Starts the new silo after a fifth of the time, and returns how long it took to join.</summary>
    private static async Task<TimeSpan> RunBesideBusyLoopsAsync(TimeSpan duration, SupervisedSilo newcomer)
    {
        // The loops end by themselves even if this process is killed.
        string[] command = [$"{duration.TotalSeconds:0}", "sh", "-c", "while :; do :; done"];
        var loops = Enumerable.Range(0, BusyLoopCount).Select(_ => Process.Start("timeout", command)).ToList();
        await Task.Delay(duration / 5, TimeProvider.System);
        var startedAt = TimeProvider.System.GetTimestamp();
        await newcomer.StartWithRetriesAsync(CancellationToken.None);
        var joinTime = TimeProvider.System.GetElapsedTime(startedAt);
        foreach (var loop in loops)
        {
            await loop.WaitForExitAsync();
            loop.Dispose();
        }

        return joinTime;
    }
}
