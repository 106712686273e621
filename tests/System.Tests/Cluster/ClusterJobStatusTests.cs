namespace Actors.SystemTests.Cluster;

[Collection(ClusterFixture.Name)]
public sealed class ClusterJobStatusTests(ClusterFixture fixture)
{
    [Fact]
    public async Task Status_WhileASweepKeepsFailingInASilo_HasAFinding()
    {
        var database = fixture.Cluster.Server;
        using var client = fixture.Cluster.Apis[0].Process.CreateClient();

        await database.ExecuteAsync("ALTER TABLE permit_case RENAME TO permit_case_away", "actors");
        try
        {
            await client.WaitForFindingAsync("PermitScheduler");
        }
        finally
        {
            await database.ExecuteAsync("ALTER TABLE permit_case_away RENAME TO permit_case", "actors");
        }

        await client.GetUntilAsync(
            "/api/status", status => !status.ToJsonString().Contains("PermitScheduler", StringComparison.Ordinal));
    }
}
