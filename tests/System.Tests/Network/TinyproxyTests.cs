namespace Actors.SystemTests.Network;

/// <summary>Sends a webhook through Tinyproxy, and then through a proxy that inspects TLS.</summary>
public sealed class TinyproxyTests
{
    private const string Host = "only-the-proxy-knows.example";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("hush-right", 443, "201")]
    [InlineData("hush-right", 8443, "proxy_refused")]
    [InlineData("hush-wrong", 443, "proxy_authentication")]
    public async Task Webhook_BehindAProxy_IsDeliveredOrShowsTheReason(string password, int port, string expected)
    {
        using var authority = new PrivateAuthority();
        using var inspector = new InspectingProxy(authority.Issue(Host));
        await using var proxy = await ProxyProcess.StartTinyproxyAsync(
            $"BasicAuth actors hush-right\nConnectPort 443\nUpstream http {inspector.HostAndPort}",
            Cancellation
        );
        await using var api = await ApiProcess.StartAsync(
            Cancellation,
            $"--Outbound:Proxy=http://actors:{password}@127.0.0.1:{proxy.Port}",
            $"--Outbound:Authority={authority.BundlePath}",
            "--Logging:LogLevel:Actors=Debug"
        );
        using var admin = api.CreateClient();
        string[] events = ["tally.conflict"];
        var hook = new
        {
            name = "CRM",
            url = $"https://{Host}:{port}/in",
            events,
            email = "it@example.org",
        };
        using var created = await admin.PostAsJsonAsync("/api/webhooks", hook, Cancellation);
        var path = created.EnsureSuccessStatusCode().Headers.Location;

        using var tested = await admin.PostAsync($"{path}/test", content: null, Cancellation);

        tested.EnsureSuccessStatusCode();
        string? answer = null;
        await Poll.UntilAsync(
            async () =>
            {
                var deliveries = await admin.GetFromJsonAsync<JsonNode>($"{path}/deliveries", Cancellation);
                answer = (string?)deliveries!["items"]!.AsArray().FirstOrDefault()?["answer"];
                return answer is not null;
            },
            Cancellation
        );
        Assert.Equal(expected, answer);
        Assert.DoesNotContain(password, api.Output, StringComparison.Ordinal);
    }
}
