namespace Actors.SystemTests.Cluster;

[Collection(ClusterFixture.Name)]
public sealed class ClusterGatewayTests(ClusterFixture fixture)
{
    // Enough that every silo hosts some of the grains.
    private const int Campaigns = 30;

    private ProcessCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task Api_AfterLosingOneGateway_ReachesThatSilosGrainsThroughAnother()
    {
        var api = Cluster.Apis[1].Process;
        using var client = api.CreateClient();
        await CallEverySiloAsync();

        Cluster.Silos[0].Gateway.Refuse(api.Id);
        try
        {
            // A response that is routed through the lost gateway is dropped, until that silo has forgotten the API process.
            await Eventually.TrueAsync(() => AreAllAnsweredAsync(client));
            await CallEverySiloAsync();
        }
        finally
        {
            Cluster.Silos[0].Gateway.Heal();
        }

        Task CallEverySiloAsync() =>
            Task.WhenAll(
                Enumerable
                    .Range(0, Campaigns)
                    .Select(async i =>
                    {
                        using var response = await client.GetAsync(
                            $"/api/campaigns/nobody-{i}".ToUri(),
                            TestContext.Current.CancellationToken
                        );
                        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
                    })
            );
    }

    /// <summary>Probes for recovery, without waiting ten seconds for the 503 of a call whose response was dropped.</summary>
    private static async Task<bool> AreAllAnsweredAsync(HttpClient client)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        try
        {
            var answered = await Task.WhenAll(
                Enumerable
                    .Range(0, Campaigns)
                    .Select(async i =>
                    {
                        using var response = await client.GetAsync($"/api/campaigns/nobody-{i}".ToUri(), timeout.Token);
                        return response.StatusCode is HttpStatusCode.NotFound;
                    })
            );
            return answered.All(isAnswered => isAnswered);
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
