namespace Actors.Platform.Tests.Auth;

/// <summary>Tests which requests the console's session cookie authorizes.</summary>
public sealed class SessionTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("GET", "/api/tokens", "same-origin", 200)]
    [InlineData("GET", "/api/tokens", "same-site", 401)]
    [InlineData("GET", "/api/tokens", "cross-site", 401)]
    [InlineData("POST", "/api/20190501/alerts/sync-all", "same-origin", 401)]
    [InlineData("GET", "/hubs/terminals", "same-origin", 401)]
    [InlineData("GET", "/console/tokens", "cross-site", 200)]
    public async Task SessionCookie_AuthorizesOnlyConsolePagesAndSameOriginGetRequests(
        string method,
        string path,
        string site,
        int status
    ) => Assert.Equal(status, await GetStatusAsync(await SignInAsync(api), method, path, site));

    [Fact]
    public async Task SignInSignOutAndHubConnection_FromAnotherSite_AreRejected()
    {
        var cookie = await SignInAsync(api);
        await GetStatusAsync(cookie, "POST", "/console/sign-out", "same-site");

        Assert.Equal(403, await GetStatusAsync(cookie, "POST", "/console/sign-in", "cross-site"));
        Assert.False(await CanConnectToConsoleHubAsync(api, cookie, "https://elsewhere.example"));
        Assert.True(await CanConnectToConsoleHubAsync(api, cookie));
    }

    [Fact]
    public async Task SessionCookie_UsedAsABearerTokenOrAfterSignOut_IsRejected()
    {
        var cookie = await SignInAsync(api);
        using var thief = api.CreateClientWithToken(cookie.Split('=')[1]);
        using var asToken = await thief.GetAsync("/api/tokens".ToUri(), Cancellation);
        await GetStatusAsync(cookie, "POST", "/console/sign-out");

        Assert.Equal(HttpStatusCode.Unauthorized, asToken.StatusCode);
        Assert.Equal(401, await GetStatusAsync(cookie, "GET", "/console"));
    }

    [Fact]
    public async Task SignIn_AgainInTheSameBrowser_EndsThePreviousSession()
    {
        var first = await SignInAsync(api);
        using var client = api.CreateDefaultClient();
        client.DefaultRequestHeaders.Add("Cookie", first);
        using var form = new FormUrlEncodedContent([new("token", ApiFactory.AdminToken)]);
        using var again = await client.PostAsync("/console/sign-in".ToUri(), form, Cancellation);

        Assert.Equal(401, await GetStatusAsync(first, "GET", "/console"));
    }

    [Theory]
    [InlineData("/console/audit?x=1", "/console/audit?x=1")]
    [InlineData("//elsewhere.example/console/", "/console")]
    [InlineData("https://elsewhere.example", "/console")]
    [InlineData("/console/\r\nX: é", "/console")]
    public async Task SignIn_WithANextUrl_RedirectsOnlyWithinTheConsole(string next, string location)
    {
        using var response = await PostSignInFormAsync(
            api,
            ApiFactory.AdminToken,
            $"https://localhost/console/sign-in?next={Uri.EscapeDataString(next)}"
        );

        Assert.Equal(location, response.Headers.Location!.OriginalString);
        Assert.Matches(
            "^__Host-actors-session=.*; secure; samesite=lax; httponly$",
            response.Headers.GetValues("Set-Cookie").Single()
        );
    }

    [Theory]
    [InlineData("audit?limit=0", "'limit'")]
    [InlineData("staff?offset=-1", "'offset'")]
    [InlineData("staff?sort=id;drop", "name, signedInAt")]
    [InlineData("audit?from=01/07/2027", "ISO 8601")]
    public async Task List_WithAnInvalidQuery_ExplainsTheError(string query, string expectedDetail)
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.GetAsync($"/api/{query}".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(expectedDetail, (string?)(await response.ReadJsonAsync())["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task AuditRecord_WithANulCharacter_IsStoredWithoutIt()
    {
        var audit = api.Services.GetRequiredService<Api.Auth.AuditTrail>();
        var caller = new Api.Auth.Caller("1", "Ada", ["admin"]);
        await audit.AddAsync(caller, Api.Auth.PlatformAudit.Other, 200, "hid\0den");

        using var admin = api.CreateClientWithToken();
        var page = await admin.WaitForAuditRecordAsync("hidden");
        Assert.Equal("hidden", (string?)Assert.Single(page["items"]!.AsArray())!["about"]);
    }

    /// <summary>
    /// Signs in to the console and returns the session cookie. Uses the token of <paramref name="owner"/>, or the admin
    /// token by default.
    /// </summary>
    internal static async Task<string> SignInAsync(ApiFactory api, HttpClient? owner = null)
    {
        using var response = await PostSignInFormAsync(
            api,
            owner?.DefaultRequestHeaders.Authorization!.Parameter ?? ApiFactory.AdminToken,
            "http://localhost/console/sign-in"
        );
        return response.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
    }

    internal static async Task<bool> CanConnectToConsoleHubAsync(
        ApiFactory api,
        string? cookie,
        string origin = "http://localhost"
    )
    {
        var client = api.Server.CreateWebSocketClient();
        client.ConfigureRequest = request =>
        {
            request.Headers.Cookie = cookie;
            request.Headers.Origin = origin;
        };
        try
        {
            using var socket = await client.ConnectAsync(new Uri("ws://localhost/_blazor"), Cancellation);
            return true;
        }
        catch (InvalidOperationException refused)
            when (refused.Message.Contains("status code: 401", StringComparison.Ordinal))
        {
            return false;
        }
    }

    private static async Task<HttpResponseMessage> PostSignInFormAsync(ApiFactory api, string token, string url)
    {
        using var client = api.CreateDefaultClient();
        using var form = new FormUrlEncodedContent([new("token", token)]);
        return await client.PostAsync(new Uri(url), form, Cancellation);
    }

    private async Task<int> GetStatusAsync(string cookie, string method, string path, string site = "same-origin")
    {
        using var client = api.CreateDefaultClient();
        using var request = new HttpRequestMessage(new HttpMethod(method), path)
        {
            Headers =
            {
                { "Cookie", cookie },
                { "Sec-Fetch-Site", site },
                { "Sec-Fetch-Mode", "navigate" },
            },
        };
        using var response = await client.SendAsync(request, Cancellation);
        return (int)response.StatusCode;
    }
}
