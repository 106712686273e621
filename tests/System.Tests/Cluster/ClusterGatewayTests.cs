namespace Actors.SystemTests.Cluster;

[Collection(ClusterFixture.Name)]
public sealed class ClusterGatewayTests(ClusterFixture fixture)
{
    private ProcessCluster Cluster => fixture.Cluster;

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
}
