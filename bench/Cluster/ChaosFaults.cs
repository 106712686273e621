namespace Actors.Bench.Cluster;

/// <summary>A fault that can be injected into the cluster.</summary>
/// <param name="Name">The label in the report.</param>
/// <param name="Target">
/// Text for the timeline that names the affected process and, for a temporary fault, its duration.
/// </param>
/// <param name="RunAsync">Injects the fault and then repairs it.</param>
internal sealed record ChaosFault(string Name, string Target, Func<Task> RunAsync);

/// <summary>Chooses the next fault at random.</summary>
/// <remarks>
/// A process can exit at any time, for example as a late effect of the previous fault. A fault therefore waits until
/// its target is running, and is lifted from that same process. <see cref="ChaosExits"/> reports the exits.
/// </remarks>
internal sealed class ChaosFaults(ProcessCluster cluster, ChaosExits exits, Random random)
{
    private static readonly TimeSpan s_minFaultDuration = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan s_maxFaultDuration = TimeSpan.FromSeconds(16);
    private static readonly TimeSpan s_maxOutageDuration = TimeSpan.FromSeconds(8);
    private static readonly string[] s_databaseStopModes = ["fast", "immediate"];

    private ClusterSilo _lastKilledSilo = cluster.Silos[0];

    /// <summary>Randomly decides whether a second fault occurs while a silo is down.</summary>
    public bool ShouldAddConcurrentFault => random.Next(3) == 0;

    /// <summary>Returns a fault that kills a silo (kill -9) and restarts it.</summary>
    /// <param name="host">The silo that hosts the campaign.</param>
    public ChaosFault CreateSiloKill(ClusterSilo host)
    {
        var silo = _lastKilledSilo = PickSilo(host);
        return new ChaosFault("silos killed", silo.Name, async () =>
        {
            var process = await silo.WaitUntilRunningAsync(CancellationToken.None);
            await process.KillAsync();
            await silo.StartWithRetriesAsync(CancellationToken.None);
        });
    }

    /// <summary>Returns a fault for a silo other than the one that was killed last.</summary>
    public ChaosFault CreateFaultOnAnotherSilo()
    {
        var others = cluster.Silos.Remove(_lastKilledSilo);
        return CreateSiloFault(others[random.Next(others.Length)]);
    }

    /// <summary>
    /// Picks a random fault for the database, Redis, an API process or a silo, or null for no fault.
    /// </summary>
    /// <param name="host">The silo that hosts the campaign.</param>
    public ChaosFault? PickRandomFaultOrNone(ClusterSilo host) =>
        random.Next(8) switch
        {
            0 => CreateDatabaseRestart(),
            1 => CreateApiKill(),
            2 or 3 or 4 => CreateSiloFault(PickSilo(host)),
            5 => new ChaosFault("synchronous failovers", "", () =>
                exits.ExpectDuringAsync(silo: null, () => Failover.ToSynchronousReplicaAsync(cluster))
            ),
            6 or 7 when cluster.Redis is { } redis => CreateRedisRestart(redis, host),
            _ => null,
        };

    /// <summary>Prefers the campaign's silo. The others only have a gateway and part of the grain directory.</summary>
    private ClusterSilo PickSilo(ClusterSilo host) =>
        random.Next(2) == 0 ? host : cluster.Silos[random.Next(cluster.Silos.Length)];

    private ChaosFault CreateSiloFault(ClusterSilo silo)
    {
        var time = s_minFaultDuration + ((s_maxFaultDuration - s_minFaultDuration) * random.NextDouble());
        var target = $"{silo.Name}, {time.TotalSeconds:N1} s";
        return random.Next(4) switch
        {
            0 or 1 => Create("silos frozen", () => FreezeAsync(silo, time)),
            2 => Create("silos cut off from the others", () => CutOffFromOtherSilosAsync(silo, time)),
            _ => Create("silos cut off from the database", () => CutOffFromDatabaseAsync(silo, time)),
        };

        ChaosFault Create(string name, Func<Task> inject) =>
            new(name, target, () => exits.ExpectDuringAsync(silo, inject));
    }

    private ChaosFault CreateApiKill()
    {
        var api = cluster.Apis[random.Next(cluster.Apis.Length)];
        return new ChaosFault("API processes killed", api.Process.BaseAddress.Authority, async () =>
        {
            await api.RestartIfExitedAsync(CancellationToken.None);
            await api.Process.KillAsync();
            await api.StartAsync(CancellationToken.None);
        });
    }

    private ChaosFault CreateDatabaseRestart()
    {
        var mode = s_databaseStopModes[random.Next(s_databaseStopModes.Length)];
        var time = s_maxOutageDuration * random.NextDouble();
        return new ChaosFault("database restarts", $"{mode}, {time.TotalSeconds:N1} s", async () =>
        {
            await cluster.Postgres.StopAsync(mode);
            await Task.Delay(time, TimeProvider.System);
            await cluster.Postgres.StartAgainAsync();
        });
    }

    /// <summary>Returns a fault that restarts Redis empty. Half of the time, it kills a silo meanwhile.</summary>
    private ChaosFault CreateRedisRestart(RedisServer redis, ClusterSilo host)
    {
        var time = s_maxOutageDuration * random.NextDouble();
        var silo = random.Next(2) == 0 ? PickSilo(host) : null;
        var name = silo is null ? "Redis restarts" : "silos killed without Redis";
        return new ChaosFault(name, $"{silo?.Name} {time.TotalSeconds:N1} s", async () =>
        {
            // A silo cannot restart without Redis, so wait for it first.
            var process = silo is null ? null : await silo.WaitUntilRunningAsync(CancellationToken.None);
            await redis.StopAsync();
            if (process is not null)
            {
                await process.KillAsync();
            }

            await Task.Delay(time, TimeProvider.System);
            await redis.StartAgainAsync(CancellationToken.None);
            if (silo is not null)
            {
                await silo.StartWithRetriesAsync(CancellationToken.None);
            }
        });
    }

    private static async Task FreezeAsync(ClusterSilo silo, TimeSpan time)
    {
        SiloProcess process;
        do
        {
            process = await silo.WaitUntilRunningAsync(CancellationToken.None);
        } while (!await process.TryFreezeAsync());

        await Task.Delay(time, TimeProvider.System);

        // The kernel can kill a frozen process. Its successor was never frozen.
        await process.TryResumeAsync();
    }

    private static async Task CutOffFromDatabaseAsync(ClusterSilo silo, TimeSpan time)
    {
        await silo.WaitUntilRunningAsync(CancellationToken.None);
        silo.DatabaseRelay.PauseTraffic();
        await Task.Delay(time, TimeProvider.System);
        silo.DatabaseRelay.RestoreTraffic();
    }

    private async Task CutOffFromOtherSilosAsync(ClusterSilo silo, TimeSpan time)
    {
        await silo.WaitUntilRunningAsync(CancellationToken.None);
        cluster.CutOffFromOtherSilos(silo);
        await Task.Delay(time, TimeProvider.System);
        cluster.HealNetwork();
    }
}
