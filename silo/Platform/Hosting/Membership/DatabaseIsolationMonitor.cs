using Actors.Jobs;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Silo.Hosting;

/// <summary>
/// Stops this silo if it cannot reach the database but another silo can. Its grains then move to a silo where their
/// writes succeed. Orleans would not do this, because it checks only the connections between silos. If no silo can
/// reach the database, they all keep running.
/// </summary>
/// <remarks>
/// It pings the database every second while this silo appends to a log or a check has failed. An idle silo relies on
/// the reads and heartbeats of the membership table instead.
/// </remarks>
internal sealed partial class DatabaseIsolationMonitor(
    PostgresDatabase database,
    OutageTolerantMembershipTable table,
    DatabaseWitnessClient witnesses,
    IClusterMembershipService membership,
    ILocalSiloDetails self,
    IOptions<ClusterOptions> options,
    IHostApplicationLifetime lifetime,
    ILogger<DatabaseIsolationMonitor> logger
) : BackgroundWorker, IHealthCheck
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_idleDelay = TimeSpan.FromSeconds(10);

    private long _lastSuccessAt;

    /// <summary>Whether a database check has succeeded within the last 2.5 seconds.</summary>
    private bool IsDatabaseReachable =>
        TimeProvider.System.GetElapsedTime(Volatile.Read(ref _lastSuccessAt)) < s_interval * 2.5;

    private bool IsIdle => TimeProvider.System.GetElapsedTime(database.LastAppendTimestamp) > s_idleDelay;

    protected override bool IgnoresRestoreGate => true;

    /// <summary>Checks the database for another silo. It pings, because an idle silo notices an outage late.</summary>
    public async Task<bool> CanReachDatabaseAsync() =>
        IsDatabaseReachable && await SucceedsInTimeAsync(PingAsync(CancellationToken.None));

    /// <summary>
    /// Reports whether the recent background checks reached the database. This method does not access the database
    /// itself.
    /// </summary>
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    ) =>
        Task.FromResult(
            IsDatabaseReachable
                ? HealthCheckResult.Healthy()
                : HealthCheckResult.Unhealthy("The database is unreachable.")
        );

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        var isolation = new IsolationTimer(options.Value.FailureTimeout, TimeProvider.System);
        Task? ping = null;
        var isConnected = true;
        Volatile.Write(ref _lastSuccessAt, TimeProvider.System.GetTimestamp());
        using var timer = new PeriodicTimer(s_interval, TimeProvider.System);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (isConnected && IsIdle && table.IsResponding)
            {
                Volatile.Write(ref _lastSuccessAt, TimeProvider.System.GetTimestamp());
                continue;
            }

            // A slow ping stays pending until the next check, so that a late response still counts as a success.
            ping ??= PingAsync(stoppingToken);
            await ping.WaitAsync(s_interval, TimeProvider.System, stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            isConnected = false;
            if (ping.IsCompleted)
            {
                isConnected = ping is { Exception: null, IsCanceled: false };
                ping = null;
            }

            if (isConnected)
            {
                Volatile.Write(ref _lastSuccessAt, TimeProvider.System.GetTimestamp());
            }

            if (isolation.Record(isConnected, !isConnected && await IsReachableFromOtherSiloAsync()))
            {
                LogIsolated(logger, database.Health.Problem);
                ProcessShutdown.Begin(lifetime);
                return;
            }
        }
    }

    /// <summary>
    /// Pings the database through the connection pool for cluster membership. The other pools can fill up with queries
    /// that wait for a lock. A ping through them would then fail and stop a healthy silo.
    /// </summary>
    private async Task<bool> PingAsync(CancellationToken cancellationToken)
    {
        await using var command = database.MembershipPool.CreateCommand("SELECT 1");
        return await command.ExecuteScalarAsync(cancellationToken) is not null;
    }

    private async Task<bool> IsReachableFromOtherSiloAsync()
    {
        var others = membership
            .CurrentSnapshot.Members.Values.Where(member =>
                member.Status is SiloStatus.Active && !member.SiloAddress.Equals(self.SiloAddress)
            )
            .Select(member => member.SiloAddress)
            .ToImmutableArray();
        var results = await Task.WhenAll(
            others.Select(silo => SucceedsInTimeAsync(witnesses.CanReachDatabaseAsync(silo)))
        );
        return results.Contains(true);
    }

    private static async Task<bool> SucceedsInTimeAsync(Task<bool> check)
    {
        try
        {
            return await check.WaitAsync(s_interval, TimeProvider.System);
        }
#pragma warning disable CA1031 // Any exception counts as a failed check.
        catch (Exception)
#pragma warning restore CA1031
        {
            return false;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "This silo has lost the database connection while other silos still have theirs. "
            + "It is stopping so that it can be restarted. {Problem}"
    )]
    private static partial void LogIsolated(ILogger logger, string? problem);
}
