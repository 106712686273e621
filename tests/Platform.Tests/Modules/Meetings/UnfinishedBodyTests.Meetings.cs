namespace Actors.Platform.Tests.Limits;

public sealed partial class UnfinishedBodyTests
{
    [Fact]
    public async Task Hub_NegotiateRequestsWithoutAConnection_AreRateLimitedPerNetwork()
    {
        var route = "/hubs/meetings/negotiate".ToUri();
        using var client = server.Api.CreateClient(admin: false);
        for (var i = 0; i < 1_000; i++)
        {
            using var response = await client.PostAsync(route, null, Cancellation);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        }

        using var excess = await client.PostAsync(route, null, Cancellation);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, excess.StatusCode);
        for (var i = 0; i < 20; i++)
        {
            (await client.PostAsync(route, null, Cancellation)).Dispose();
        }

        var failing = server.Api.Services.GetRequiredService<Actors.Operations.RequestFailures>().ListFailing();
        Assert.DoesNotContain(failing, operation => operation.Contains("negotiate", StringComparison.Ordinal));
        using var neighbour = server.Api.CreateClientFromIpAddress("192.0.2.1");
        using var served = await neighbour.PostAsync(route, null, Cancellation);
        Assert.Equal(HttpStatusCode.OK, served.StatusCode);
    }

    [Fact]
    public async Task Hub_LongHandshakeWithoutCredential_IsRefused()
    {
        var socket = await ConnectAsync("/hubs/meetings");
        var closing = ReadErrorAsync(socket);

        await SendTextAsync(socket, new string(' ', 300 << 10));

        Assert.Contains("too_large: ", await closing, StringComparison.Ordinal);
    }
}
