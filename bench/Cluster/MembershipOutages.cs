namespace Actors.Bench.Cluster;

/// <summary>
/// Loses a silo while the store of the membership is down, and measures how long the doors of several campaigns wait.
/// </summary>
internal sealed class MembershipOutages(ProcessCluster cluster) : IAsyncDisposable
{
    private const int SiloCount = 3;
    private const int CampaignCount = 6;
    private static readonly TimeSpan s_databaseOutageDuration = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_redisOutageDuration = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_killDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_probeInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_recoveryGoal = TimeSpan.FromSeconds(5);

    private readonly List<FaultRun> _runs = [];

    private CancellationToken Cancellation => _runs[0].Cancellation;

    /// <summary>Stops PostgreSQL for a minute, and kills and starts a silo meanwhile.</summary>
    public static async Task<string> RestartSiloWithoutDatabaseAsync()
    {
        await using var cluster = await ProcessCluster.StartAsync(SiloCount, apis: 1, CancellationToken.None);
        await using var doors = new MembershipOutages(cluster);
        var silo = await doors.StartAsync();

        await cluster.Postgres.StopAsync();
        await Task.Delay(s_killDelay, TimeProvider.System, doors.Cancellation);
        await silo.Process.KillAsync();
        var restart = silo.StartWithRetriesAsync(doors.Cancellation);
        await Task.Delay(s_databaseOutageDuration - s_killDelay, TimeProvider.System, doors.Cancellation);
        await cluster.Postgres.StartAgainAsync();
        var returnedAt = TimeProvider.System.GetUtcNow();
        await restart;

        var recovery = await doors.PrintWaitsAsync("the database's return", returnedAt);
        var report = await doors.AssertRecoveredAsync();
        Check.That(recovery <= s_recoveryGoal);
        return report;
    }

    /// <summary>Stops Redis and kills a silo. Every door must recover before Redis does.</summary>
    public static async Task<string> KillSiloWithoutRedisAsync()
    {
        await using var cluster = await ProcessCluster.StartWithRedisAsync(SiloCount, apis: 1, CancellationToken.None);
        await using var doors = new MembershipOutages(cluster);
        var silo = await doors.StartAsync();

        await cluster.Redis!.StopAsync();
        await Task.Delay(s_killDelay, TimeProvider.System, doors.Cancellation);
        await silo.Process.KillAsync();
        var killedAt = TimeProvider.System.GetUtcNow();
        var unreadyCount = await doors.CountUnreadyResponsesAsync(killedAt + s_redisOutageDuration);
        await cluster.Redis.StartAgainAsync(doors.Cancellation);

        var recovery = await doors.PrintWaitsAsync("the kill", killedAt);
        Console.WriteLine($"/readyz failed {unreadyCount} times");
        await silo.StartWithRetriesAsync(doors.Cancellation);
        var report = await doors.AssertRecoveredAsync();
        Check.That(recovery <= s_recoveryGoal);
        Check.That(unreadyCount == 0);
        return report;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var run in _runs)
        {
            await run.DisposeAsync();
        }
    }

    /// <summary>Starts scanning at one door of each campaign, and returns the silo that hosts the first.</summary>
    private async Task<ClusterSilo> StartAsync()
    {
        _runs.Add(await StartCampaignAsync());
        var silo = await cluster.FindScanningSiloAsync(Cancellation);
        _runs.AddRange(await Task.WhenAll(Enumerable.Range(1, CampaignCount - 1).Select(_ => StartCampaignAsync())));
        _runs.ForEach(run => run.GetAndResetWaits());
        return silo;

        Task<FaultRun> StartCampaignAsync() => FaultRun.StartWithDoorsAsync(cluster, doors: 1, CancellationToken.None);
    }

    private async Task<int> CountUnreadyResponsesAsync(DateTimeOffset until)
    {
        using var client = cluster.Apis[0].Process.CreateClient(admin: false);
        var count = 0;
        while (TimeProvider.System.GetUtcNow() < until)
        {
            using var response = await client.GetAsync(new Uri("/readyz", UriKind.Relative), Cancellation);
            count += response.IsSuccessStatusCode ? 0 : 1;
            await Task.Delay(s_probeInterval, TimeProvider.System, Cancellation);
        }

        return count;
    }

    /// <summary>Returns the time from <paramref name="since"/> until the last repeated scan was confirmed.</summary>
    private async Task<TimeSpan> PrintWaitsAsync(string moment, DateTimeOffset since)
    {
        await Task.WhenAll(_runs.Select(run => run.WaitForAcknowledgedScansAsync()));
        var doors = _runs.SelectMany(run => run.GetAndResetWaits()).ToList();
        Console.WriteLine($"door  slowest response  slowest confirmation  last retry confirmed, after {moment}");
        foreach (var (index, door) in doors.Index())
        {
            var recovered = door.RecoveredAt is { } at ? $"{(at - since).TotalSeconds:N2} s" : "no retry";
            Console.WriteLine(
                $"{index + 1, 4}{door.Response.TotalSeconds, 16:N2} s"
                    + $"{door.Confirmation.TotalSeconds, 20:N2} s{recovered, 22}"
            );
        }

        var recovery = doors.Max(door => (door.RecoveredAt - since) ?? door.Confirmation);
        Console.WriteLine($"from {moment} to confirmed scans at every door: {recovery.TotalSeconds:N2} s");
        return recovery;
    }

    private async Task<string> AssertRecoveredAsync()
    {
        await Task.WhenAll(_runs.Select(run => run.AssertRecoveredAsync()));
        Check.That(cluster.Silos.All(silo => silo.CrashCount == 0));
        return $"No scan of the {CampaignCount} campaigns was lost or answered wrongly, and no other silo exited.";
    }
}
