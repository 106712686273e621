namespace Actors.Platform.Tests.Auth;

/// <summary>
/// Tests that the API rejects HTTP Basic credentials on cross-site requests. Browsers add cached credentials to such
/// requests automatically, which would allow cross-site request forgery.
/// </summary>
public sealed class CrossSiteTests(SharedApiFactory api)
{
    private const string SyncAlertsPath = "/api/20190501/alerts/sync-all";

    private static readonly string s_basicAuthorizationHeader =
        "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes($"staff:{ApiFactory.AdminToken}"));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Sec-Fetch-Site", "same-site")]
    [InlineData("Origin", "https://elsewhere.example")]
    [InlineData("Origin", "null")]
    public async Task BasicCredentials_OnACrossSiteRequest_AreRejected(string header, string value)
    {
        using var response = await SendWithBasicCredentialsAsync(HttpMethod.Post, SyncAlertsPath, (header, value));
        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        using var form = await SendWithBasicCredentialsAsync(
            HttpMethod.Delete,
            "/api/20190501/alerts",
            (header, value)
        );
        Assert.Equal(HttpStatusCode.Unauthorized, form.StatusCode);

        var socket = api.Server.CreateWebSocketClient();
        socket.ConfigureRequest = request =>
        {
            request.Headers.Authorization = s_basicAuthorizationHeader;
            request.Headers[header] = value;
        };
        var refused = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            socket.ConnectAsync(new Uri("ws://localhost/hubs/terminals"), Cancellation)
        );
        Assert.Contains("status code: 401", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task BasicCredentials_OnSameOriginRequestsAndNavigations_AreAccepted()
    {
        using var script = await SendWithBasicCredentialsAsync(HttpMethod.Post, SyncAlertsPath);
        Assert.Equal(HttpStatusCode.OK, script.StatusCode);
        using var page = await SendWithBasicCredentialsAsync(
            HttpMethod.Post,
            SyncAlertsPath,
            ("Sec-Fetch-Site", "same-origin"),
            ("Origin", "http://localhost")
        );
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);

        // Following a link from an email is a cross-site navigation, which is allowed.
        using var link = await SendWithBasicCredentialsAsync(
            HttpMethod.Get,
            "/api/20190501/alerts/download",
            ("Sec-Fetch-Site", "cross-site"),
            ("Sec-Fetch-Mode", "navigate")
        );
        Assert.Equal(HttpStatusCode.OK, link.StatusCode);
    }

    private async Task<HttpResponseMessage> SendWithBasicCredentialsAsync(
        HttpMethod method,
        string path,
        params (string Name, string Value)[] headers
    )
    {
        using var client = api.CreateClient();
        using var request = new HttpRequestMessage(method, path)
        {
            Headers = { Authorization = AuthenticationHeaderValue.Parse(s_basicAuthorizationHeader) },
        };
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await client.SendAsync(request, Cancellation);
    }
}
