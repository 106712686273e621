namespace Actors.SystemTests.Cluster;

/// <summary>Tests the connection to a shop on PostgreSQL, with the grain in another process than the API.</summary>
[Collection(ExclusiveCollection.Name)]
public sealed class ClusterShopTests
{
    private const string Route = "/api/campaigns/gala";
    private const int Orders = 1_000;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task FirstLoad_SiloIsKilled_ResumesWithOneTicketPerOrder()
    {
        await using var pretix = await FakePretix.StartAsync();
        for (var order = 0; order < Orders; order++)
        {
            pretix.Event.Sell($"Buyer {order}");
        }

        await using var cluster = await ProcessCluster.StartAsync(
            silos: 1,
            apis: 1,
            Cancellation,
            $"--Webhooks:InternalHosts={FakePretix.Host}"
        );
        using var admin = cluster.Apis[0].Process.CreateClient();
        await PutAsync(admin, "", new { name = "Gala" });
        await PutAsync(admin, "/shop/device", new { setUpCode = pretix.AddDevice().SetupCode });
        await PutAsync(admin, "/shop", new { eventId = pretix.Event.Slug, listId = $"{pretix.Event.List.Id}" });
        await Poll.UntilAsync(async () => await GetAsync<int>(admin, "/shop", "tickets") > 0, Cancellation);

        await cluster.Silos[0].Process.KillAsync();
        await cluster.Silos[0].StartAsync(Cancellation);
        await cluster.WaitUntilHealthyAsync(Cancellation);

        await Poll.UntilAsync(async () => await GetAsync<string>(admin, "/shop", "stage") is "live", Cancellation);
        Assert.Equal(Orders, await GetAsync<int>(admin, "/certificates", "total"));
        Assert.Equal(0, await GetAsync<int>(admin, "/shop/order-problems", "total"));
    }

    private static async Task PutAsync(HttpClient admin, string path, object body)
    {
        using var response = await admin.PutAsJsonAsync(Route + path, body, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private static async Task<T> GetAsync<T>(HttpClient admin, string path, string member) =>
        (await admin.GetFromJsonAsync<JsonObject>(Route + path, Cancellation))![member]!.GetValue<T>();
}
