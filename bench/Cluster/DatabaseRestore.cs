namespace Actors.Bench.Cluster;

/// <summary>
/// Restores a database backup while the cluster is running. The silo must stop itself, because its in-memory state no
/// longer matches the database.
/// </summary>
internal static class DatabaseRestore
{
    private const string ExpectedErrorMessage = "The database was replaced while this process was running";
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(3);

    public static async Task<string> RunAsync()
    {
        using var deadline = new CancellationTokenSource(s_timeout);
        await using var cluster = await ProcessCluster.StartAsync(silos: 1, apis: 1, deadline.Token);
        await cluster.Postgres.StopAsync();
        await cluster.Postgres.BackUpAsync();
        await cluster.Postgres.StartAgainAsync();
        await cluster.WaitUntilHealthyAsync(deadline.Token);
        await TestCampaign.CreateAsync(
            cluster.Apis[0].Process.BaseAddress,
            ApiProcess.AdminToken,
            "lost",
            1,
            deadline.Token
        );
        var silo = cluster.Silos[0].Process;

        await cluster.Postgres.StopAsync();
        await cluster.Postgres.RestoreAsync();
        await cluster.Postgres.StartAgainAsync();

        await silo.WaitForOutputAsync(ExpectedErrorMessage).WaitAsync(deadline.Token);
        await cluster.Apis[0].Process.KillAsync();
        await cluster.Apis[0].StartAsync(deadline.Token);
        await cluster.WaitUntilHealthyAsync(deadline.Token);
        await TestCampaign.CreateAsync(
            cluster.Apis[0].Process.BaseAddress,
            ApiProcess.AdminToken,
            "kept",
            1,
            deadline.Token
        );
        return "The silo stopped itself, and a new one serves the restored database.";
    }
}
