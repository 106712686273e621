namespace Actors.Platform.Tests.Hosting;

/// <summary>Tests that forwarded headers are trusted only if they come from a configured proxy.</summary>
public sealed class ProxyTests(SharedApiFactory withoutProxies)
{
    [Fact]
    public async Task Get_ForwardedHeaders_AreTrustedOnlyFromKnownProxies()
    {
        await using var api = await ApiServer.StartAsync("--Proxy:Known=192.0.2.7,10.0.0.0/8");
        using var knownAddress = api.CreateClientFromIpAddress("192.0.2.7");
        using var knownNetwork = api.CreateClientFromIpAddress("10.1.2.3");
        using var stranger = api.CreateClientFromIpAddress("192.0.2.8");
        using var loopback = api.CreateClient(admin: false);

        Assert.True(await AreForwardedHeadersTrustedAsync(knownAddress));
        Assert.True(await AreForwardedHeadersTrustedAsync(knownNetwork));
        Assert.False(await AreForwardedHeadersTrustedAsync(stranger));
        // ASP.NET Core trusts the loopback address by default, but the API must not.
        Assert.False(await AreForwardedHeadersTrustedAsync(loopback));
    }

    [Fact]
    public async Task Get_ForwardedHeadersWithoutKnownProxies_AreIgnored()
    {
        using var client = withoutProxies.CreateClient();

        Assert.False(await AreForwardedHeadersTrustedAsync(client));
    }

    private static async Task<bool> AreForwardedHeadersTrustedAsync(HttpClient client)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/healthz".ToUri());
        request.Headers.Add("X-Forwarded-For", "192.0.2.1");
        request.Headers.Add("X-Forwarded-Proto", "https");
        request.Headers.Add("X-Forwarded-Host", "counter.example.org");
        using var response = await client.SendAsync(request, TestContext.Current.CancellationToken);

        return response.EnsureSuccessStatusCode().Headers.Contains("Strict-Transport-Security");
    }
}
