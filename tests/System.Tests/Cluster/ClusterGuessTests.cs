namespace Actors.SystemTests.Cluster;

[Collection(ClusterFixture.CollectionName)]
public sealed class ClusterGuessTests(ClusterFixture fixture)
{
    /// <summary>
    /// The IP address from which this test connects. No other test uses it, so no other test gets rate limited.
    /// </summary>
    private const string ClientIpAddress = "127.0.0.77";

    [Fact]
    public async Task RateLimitForGuessedIds_IsSharedBetweenApiProcesses()
    {
        using var first = fixture.Cluster.Apis[0].Process.CreateClientFrom(ClientIpAddress);
        using var other = fixture.Cluster.Apis[1].Process.CreateClientFrom(ClientIpAddress);

        Assert.InRange(await CountGuessesUntilRefusedAsync(first), 2, int.MaxValue);

        // The second API process must reject guesses too. It may allow one, if the oldest guess has just dropped out of
        // the rate-limit window.
        Assert.InRange(await CountGuessesUntilRefusedAsync(other), 0, 1);
    }

    private static async Task<int> CountGuessesUntilRefusedAsync(HttpClient client)
    {
        using var deadline = Deadline.Start();
        for (var guesses = 0; ; guesses++)
        {
            using var response = await client.GetAsync(
                $"/pointage/configuration?uuid={Guid.NewGuid()}".ToUri(),
                deadline.Token
            );
            if (response.StatusCode is HttpStatusCode.TooManyRequests)
            {
                return guesses;
            }
        }
    }
}
