namespace Actors.SystemTests.Cluster;

/// <summary>
/// Crashes the database of a cluster. The cluster is not shared, because the crash leaves broken connections in idle
/// pools, and the next test would get 503 from them.
/// </summary>
[Collection(ExclusiveCollection.Name)]
public sealed class DatabaseCrashTests
{
    [Fact]
    public async Task Database_CrashesUnderLoad_NoScanIsLostAndNoSiloRestarts()
    {
        using var deadline = Deadline.Start();
        await using var cluster = await ProcessCluster.StartAsync(silos: 2, apis: 2, deadline.Token);
        await using var run = await FaultRun.StartAsync(cluster, TestContext.Current.CancellationToken);
        var members = await cluster.GetMembersAsync(run.Cancellation);

        await cluster.Postgres.StopAsync("immediate");
        await cluster.Postgres.StartAgainAsync();

        await run.AssertRecoveredAsync();
        Assert.Equal(
            members.Select(member => member.Generation),
            (await cluster.GetMembersAsync(run.Cancellation)).Select(member => member.Generation)
        );
    }
}
