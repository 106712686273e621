namespace Actors.SystemTests.Cluster;

/// <summary>What other callers must not notice at all.</summary>
[Collection(CalmCollection.Name)]
public sealed class ClusterCalmTests(FaultFixture fixture)
{
    private static readonly TimeSpan LongerThanADeath = TimeSpan.FromSeconds(6);

    private ProcessCluster Cluster => fixture.Cluster;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Api_ReachesTheDatabaseButNoSilo_EvictsNobodyAndRefusesInTime(bool isRefused)
    {
        await using var run = await FaultRun.StartAsync(Cluster);
        var members = await Cluster.MembersAsync(run.Cancel);
        var (lonely, other) = (Cluster.Apis[1].Process, Cluster.Apis[0].Process);

        foreach (var silo in Cluster.Silos)
        {
            (isRefused ? (Action<int[]>)silo.Gateway.Refuse : silo.Gateway.Cut)([lonely.Id]);
        }

        using var client = lonely.CreateClient();
        var lasts = run.LastAsync(LongerThanADeath);
        using var answer = await client.GetAsync(new Uri("/api/campaigns/nobody", UriKind.Relative), run.Cancel);
        Assert.Equal(System.Net.HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.NotNull(answer.Headers.RetryAfter);
        await lasts;
        await run.ServesAsync(other);
        Assert.Equal(members.Select(member => member.Generation), (await Cluster.MembersAsync(run.Cancel)).Select(member => member.Generation));
        foreach (var silo in Cluster.Silos)
        {
            silo.Gateway.Heal();
        }

        await run.IsOvercomeAsync();
    }

    [Fact]
    public async Task Api_ThatLostOneGateway_IsAnsweredByTheGrainsOfThatSiloThroughAnother()
    {
        var api = Cluster.Apis[1].Process;
        using var client = api.CreateClient();
        await AskEverySiloAsync();

        Cluster.Silos[0].Gateway.Refuse(api.Id);
        try
        {
            await AskEverySiloAsync();
        }
        finally
        {
            Cluster.Silos[0].Gateway.Heal();
        }

        Task AskEverySiloAsync() => Task.WhenAll(Enumerable.Range(0, 30).Select(async i =>
        {
            using var answer = await client.GetAsync($"/api/campaigns/nobody-{i}".ToUri(), TestContext.Current.CancellationToken);
            Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        }));
    }

    [Fact]
    public async Task Silos_RestartedOneAfterTheOther_NoCallFails()
    {
        await using var run = await FaultRun.StartAsync(Cluster);

        foreach (var silo in Cluster.Silos)
        {
            await silo.Process.LeaveAsync();
            await silo.StartAsync(run.Cancel);
            await run.ServesAsync();
        }

        await run.IsOvercomeAsync();
        run.WasCalm();
    }
}
