namespace Actors.SystemTests.Cluster;

public sealed class ClusterJobStatusTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Status_WhileABackgroundJobKeepsFailingInASilo_ReportsTheJob()
    {
        var server = await PostgresServer.GetSharedAsync();
        var database = await server.CreateDatabaseAsync($"jobs_{Guid.NewGuid():N}");
        await using var silo = await SiloProcess.StartAsync(database, Cancellation);
        await using var api = new ApiFactory { Settings = { ["ConnectionStrings:Actors"] = database } };
        using var client = api.CreateClientWithToken();

        // This job runs every two seconds. The status page does not read the column itself.
        await api.ExecuteSqlAsync("ALTER TABLE erasure RENAME COLUMN traced_version TO away");
        await client.WaitForStatusProblemAsync("ErasureJob");

        await api.ExecuteSqlAsync("ALTER TABLE erasure RENAME COLUMN away TO traced_version");
        await client.GetUntilAsync("/api/status", status =>
            !status.ToJsonString().Contains("ErasureJob", StringComparison.Ordinal)
        );
    }
}
