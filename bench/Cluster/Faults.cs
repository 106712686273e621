using System.Net;

namespace Actors.Bench.Cluster;

/// <summary>
/// Runs the fault scenarios that are too slow for the system tests. Each scenario injects one fault into a new cluster
/// and checks how the cluster reacts. <see cref="Chaos"/> combines faults at random instead.
/// </summary>
/// <param name="target">The silo that hosts the campaign.</param>
internal sealed class Faults(ProcessCluster cluster, FaultRun run, ClusterSilo target)
{
    private const int SiloCount = 3;
    private const int ApiCount = 2;
    private static readonly TimeSpan s_databaseOutageDuration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_apiOutageDuration = TimeSpan.FromSeconds(6);

    private static readonly (string Name, Func<Task<string>> RunAsync)[] s_scenarios =
    [
        CreateScenarioUnderLoad("silo-frozen", faults => faults.FreezeSiloAsync()),
        CreateScenarioUnderLoad("silo-partitioned", faults => faults.PartitionSiloAsync(fromApisToo: false)),
        CreateScenarioUnderLoad("silo-isolated", faults => faults.PartitionSiloAsync(fromApisToo: true)),
        CreateScenarioUnderLoad("silo-loses-database", faults => faults.CutSiloFromDatabaseAsync()),
        CreateScenarioUnderLoad("silo-killed-one-leaves", faults => faults.KillOneSiloAndStopAnotherAsync()),
        CreateScenarioUnderLoad("database-outage", faults => faults.StopDatabaseAsync()),
        CreateScenarioUnderLoad("database-returns-unevenly", faults => faults.ReconnectSilosInTurnAsync()),
        CreateScenarioUnderLoad("api-refused-by-silos", faults =>
            faults.CutApiFromSilosAsync((gateway, api) => gateway.RefuseConnections(api))
        ),
        CreateScenarioUnderLoad("api-cut-from-silos", faults =>
            faults.CutApiFromSilosAsync((gateway, api) => gateway.PauseTraffic(api))
        ),
        CreateScenarioUnderLoad(
            "rolling-restart",
            faults => faults.RestartSilosInTurnAsync(),
            allowsFailedRequests: false
        ),
        ("silo-restarted-without-database", MembershipOutages.RestartSiloWithoutDatabaseAsync),
        ("silo-killed-without-redis", MembershipOutages.KillSiloWithoutRedisAsync),
        ("lossy-failover", LossyFailover.RunAsync),
        ("database-restored", DatabaseRestore.RunAsync),
        ("simultaneous-start", SimultaneousStart.RunAsync),
    ];

    /// <param name="names">The names of the scenarios to run. If empty, all scenarios run.</param>
    public static async Task RunAsync(string[] names)
    {
        var known = s_scenarios.Select(fault => fault.Name).ToList();
        if (names.Except(known, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            await Console.Error.WriteLineAsync(
                $"There is no fault '{unknown}'. Choose from: {string.Join(", ", known)}."
            );
            Environment.ExitCode = 2;
            return;
        }

        foreach (
            var fault in s_scenarios.Where(fault =>
                names.Length == 0 || names.Contains(fault.Name, StringComparer.Ordinal)
            )
        )
        {
            Console.WriteLine($"\n{fault.Name}");
            try
            {
                Console.WriteLine($"{await fault.RunAsync()}\nPASSED");
            }
#pragma warning disable CA1031 // Any failure is reported, and the remaining faults still run.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                Console.WriteLine($"{exception}\nFAILED");
                Environment.ExitCode = 1;
            }
        }
    }

    private static (string Name, Func<Task<string>> RunAsync) CreateScenarioUnderLoad(
        string name,
        Func<Faults, Task> inject,
        bool allowsFailedRequests = true
    ) => (name, () => RunUnderLoadAsync(inject, allowsFailedRequests));

    private static async Task<string> RunUnderLoadAsync(Func<Faults, Task> inject, bool allowsFailedRequests)
    {
        await using var cluster = await ProcessCluster.StartAsync(SiloCount, ApiCount, CancellationToken.None);
        await using var run = await FaultRun.StartAsync(cluster, CancellationToken.None);
        var host = await cluster.FindScanningSiloAsync(run.Cancellation);
        await inject(new Faults(cluster, run, host));
        var report = await run.AssertRecoveredAsync();
        if (!allowsFailedRequests)
        {
            run.AssertNoRequestFailed();
        }

        return report;
    }

    /// <summary>
    /// Freezes a silo until the others declare it dead, then resumes it. The silo must then exit and be restarted.
    /// </summary>
    private async Task FreezeSiloAsync()
    {
        var process = target.Process;
        await process.FreezeAsync();
        await cluster.WaitUntilDeclaredDeadAsync(target, run.Cancellation);
        await run.WaitForAcknowledgedScansAsync();
        await process.ResumeAsync();
    }

    /// <summary>
    /// Cuts a silo off from the other two, but not from the database. The other two must declare it dead.
    /// </summary>
    private async Task PartitionSiloAsync(bool fromApisToo)
    {
        cluster.CutOffFromOtherSilos(target);
        if (fromApisToo)
        {
            target.GatewayRelay.PauseTraffic([.. cluster.Apis.Select(api => api.Process.ProcessId)]);
        }

        await cluster.WaitUntilDeclaredDeadAsync(target, run.Cancellation);
        await run.WaitForAcknowledgedScansAsync();
        cluster.HealNetwork();
    }

    /// <summary>
    /// Cuts one silo off from the database while the others stay connected. That silo must stop itself.
    /// </summary>
    private async Task CutSiloFromDatabaseAsync()
    {
        var process = target.Process;
        target.DatabaseRelay.PauseTraffic();
        await process.WaitForExitAsync(run.Cancellation);
        await run.WaitForAcknowledgedScansAsync();
        target.DatabaseRelay.RestoreTraffic();
    }

    /// <summary>Kills one silo and shuts down another. The remaining silo must serve all readers.</summary>
    private async Task KillOneSiloAndStopAnotherAsync()
    {
        await target.Process.KillAsync();
        await run.WaitForAcknowledgedScansAsync();
        var successor = await cluster.FindScanningSiloAsync(run.Cancellation);
        await successor.Process.StopGracefullyAsync();
        await run.WaitForAcknowledgedScansAsync();
        await Task.WhenAll(target.StartAsync(run.Cancellation), successor.StartAsync(run.Cancellation));
    }

    /// <summary>
    /// Stops the database for a while. No silo may restart, because the outage affects all of them equally.
    /// </summary>
    private async Task StopDatabaseAsync()
    {
        var before = await ReadSiloGenerationsAsync();
        await cluster.Postgres.StopAsync();
        await Task.Delay(s_databaseOutageDuration, TimeProvider.System, run.Cancellation);
        await cluster.Postgres.StartAgainAsync();
        await cluster.WaitUntilHealthyAsync(run.Cancellation);
        await run.WaitForAcknowledgedScansAsync();
        var after = await ReadSiloGenerationsAsync();
        Check.That(before.SequenceEqual(after));
    }

    /// <summary>
    /// Cuts all silos off from the database, and reconnects one of them earlier than the others, as after a failover.
    /// No silo may restart.
    /// </summary>
    private async Task ReconnectSilosInTurnAsync()
    {
        var before = await ReadSiloGenerationsAsync();
        foreach (var silo in cluster.Silos)
        {
            silo.DatabaseRelay.PauseTraffic();
        }

        await Task.Delay(s_databaseOutageDuration, TimeProvider.System, run.Cancellation);
        target.DatabaseRelay.RestoreTraffic();
        await Task.Delay(s_databaseOutageDuration / 2, TimeProvider.System, run.Cancellation);
        foreach (var silo in cluster.Silos)
        {
            silo.DatabaseRelay.RestoreTraffic();
        }

        await cluster.WaitUntilHealthyAsync(run.Cancellation);
        await run.WaitForAcknowledgedScansAsync();
        var after = await ReadSiloGenerationsAsync();
        Check.That(before.SequenceEqual(after));
    }

    /// <summary>
    /// Cuts one API process off from all silos, but not from the database. That process must return 503, and must not
    /// declare any silo dead.
    /// </summary>
    private async Task CutApiFromSilosAsync(Action<TcpRelay, int> cut)
    {
        var before = await ReadSiloGenerationsAsync();
        var isolated = cluster.Apis[1].Process;
        foreach (var silo in cluster.Silos)
        {
            cut(silo.GatewayRelay, isolated.ProcessId);
        }

        var outage = Task.Delay(s_apiOutageDuration, TimeProvider.System, run.Cancellation);
        using var client = isolated.CreateClient();
        using var response = await client.GetAsync(
            new Uri("/api/campaigns/unknown", UriKind.Relative),
            run.Cancellation
        );
        Check.That(response.StatusCode is HttpStatusCode.ServiceUnavailable);
        Check.That(response.Headers.RetryAfter is not null);
        await outage;
        await run.WaitForAcknowledgedScansAsync(cluster.Apis[0].Process);
        var after = await ReadSiloGenerationsAsync();
        Check.That(before.SequenceEqual(after));
        cluster.HealNetwork();
    }

    private async Task RestartSilosInTurnAsync()
    {
        foreach (var silo in cluster.Silos)
        {
            await silo.Process.StopGracefullyAsync();
            await silo.StartAsync(run.Cancellation);
            await run.WaitForAcknowledgedScansAsync();
        }
    }

    private async Task<int[]> ReadSiloGenerationsAsync() =>
        [.. (await cluster.GetMembersAsync(run.Cancellation)).Select(member => member.Generation)];
}
