namespace Actors.Bench.Cluster;

/// <summary>Fails the database of a cluster over to a streaming replica.</summary>
internal static class Failover
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Each process checks the database once a second, and takes two seconds to exit.</summary>
    private static readonly TimeSpan s_reactionTime = TimeSpan.FromSeconds(6);

    public static async Task ToSynchronousReplicaAsync(ProcessCluster cluster)
    {
        const string SynchronousReplicas = "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'";
        var replica = await cluster.Postgres.StartReplicaAsync();
        await cluster.Postgres.ExecuteAsync("ALTER SYSTEM SET synchronous_standby_names = '*'");
        await cluster.Postgres.ExecuteAsync("SELECT pg_reload_conf()");
        while (await StoredRows.CountAsync(cluster.DatabaseConnectionString, SynchronousReplicas, default) == 0)
        {
            await Task.Delay(s_pollInterval, TimeProvider.System);
        }

        await Task.Delay(s_reactionTime, TimeProvider.System);
        await ToReplicaAsync(cluster, replica);
    }

    /// <summary>Promotes the replica, and restarts the API processes that exit, as a supervisor would.</summary>
    public static async Task ToReplicaAsync(ProcessCluster cluster, PostgresServer replica)
    {
        await cluster.FailOverToAsync(replica);
        await Task.Delay(s_reactionTime, TimeProvider.System);
        await Supervisor.WaitUntilHealthyAsync(cluster);
    }
}
