namespace Actors.SystemTests.Cluster;

[Collection(ClusterFixture.CollectionName)]
public sealed class ClusterGatewayTests(ClusterFixture fixture)
{
    // Enough campaigns to place campaign grains on every silo.
    private const int CampaignCount = 30;

    private ProcessCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task Api_WhenOneSiloGatewayIsUnreachable_ReachesAllGrainsThroughOtherGateways()
    {
        var api = Cluster.Apis[1].Process;
        using var client = api.CreateClient();
        await CallEverySiloAsync();

        Cluster.Silos[0].GatewayRelay.RefuseConnections(api.ProcessId);
        try
        {
            // Wait for the silo to switch to another gateway. Until then, it sends responses through its own gateway.
            // Those are lost, because the API process is cut off from that gateway.
            await Eventually.TrueAsync(() => DoAllCampaignsRespondAsync(client));
            await CallEverySiloAsync();
        }
        finally
        {
            Cluster.Silos[0].GatewayRelay.RestoreTraffic();
        }

        Task CallEverySiloAsync() =>
            Task.WhenAll(
                Enumerable
                    .Range(0, CampaignCount)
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

    /// <summary>
    /// Sends one request per campaign, and returns whether all get a response within two seconds. Without this timeout,
    /// each lost response would cost ten seconds before the API returned 503.
    /// </summary>
    private static async Task<bool> DoAllCampaignsRespondAsync(HttpClient client)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        try
        {
            var answered = await Task.WhenAll(
                Enumerable
                    .Range(0, CampaignCount)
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
