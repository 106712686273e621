namespace Actors.SystemTests.Cluster;

public sealed class ClusterJobStatusTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Status_WhileABackgroundJobKeepsFailingInASilo_ReportsTheJob()
    {
        var server = await PostgresServer.GetSharedAsync();
        var database = await server.CreateDatabaseAsync($"jobs_{Guid.NewGuid():N}");
        await using var silo = await SiloProcess.StartAsync(
            database,
            Cancellation,
            "--Permits:SweepInterval=00:00:00.5"
        );
        await using var api = new ApiFactory { Settings = { ["ConnectionStrings:Actors"] = database } };
        using var client = api.CreateClientWithToken();

        await api.ExecuteSqlAsync("ALTER TABLE permit_case RENAME TO permit_case_away");
        await client.WaitForStatusProblemAsync("PermitScheduler");

        await api.ExecuteSqlAsync("ALTER TABLE permit_case_away RENAME TO permit_case");
        await client.GetUntilAsync("/api/status", status =>
            !status.ToJsonString().Contains("PermitScheduler", StringComparison.Ordinal)
        );
    }
}
