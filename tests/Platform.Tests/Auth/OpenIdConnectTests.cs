using System.Buffers.Text;
using System.Security.Cryptography;
using System.Web;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests sign-in and sign-out with a real OpenID Connect provider (npm oidc-provider).</summary>
public sealed class OpenIdConnectTests(OidcEnvironments sites) : IClassFixture<OidcEnvironments>
{
    private const string LogoutEvent = "http://schemas.openid.net/event/backchannel-logout";

    /// <summary>Two unrelated differences from the default share a provider, which is expensive to start.</summary>
    private static readonly OidcFeatures s_pushedRequestsAndNoEndSession = new(
        UsesPushedAuthorizationRequests: true,
        HasEndSessionEndpoint: false
    );

    /// <summary>A unique user name for each test, because the API remembers each user's earlier logins.</summary>
    private readonly string _userName = $"Ada-{Guid.NewGuid():N}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false, "provider")]
    [InlineData(true, "reused-login")]
    public async Task SignIn_ReusingTheProviderSessionAfterSignOut_IsRefused(bool alwaysSendsAuthTime, string problem)
    {
        var site = await sites.GetOrStartAsync(new(AlwaysSendsAuthTime: alwaysSendsAuthTime));
        using var browser = new OidcBrowser(site.Api);
        var preparedEarlier = await browser.GetAuthorizationUrlAsync();
        await browser.SignInAsync(_userName);
        Assert.True(await browser.IsSignedInAsync());
        await browser.SignOutAsync();
        browser.RemovesLoginParameters = true;

        foreach (var challenge in (Uri[])[await browser.GetAuthorizationUrlAsync(), preparedEarlier])
        {
            var end = await browser.OpenAsync(challenge);

            Assert.False(await browser.IsSignedInAsync());
            Assert.Equal($"/console/sign-in?problem={problem}", end.PathAndQuery);
        }
    }

    [Fact]
    public async Task SignIn_ReusingAnOlderProviderSession_IsRefused()
    {
        var site = await sites.GetOrStartAsync(new(AlwaysSendsAuthTime: true));
        using var browser = new OidcBrowser(site.Api);
        await browser.SignInAsync(_userName, returnToApi: false);
        await site.AdvanceProviderClockAsync(seconds: 120);
        browser.RemovesLoginParameters = true;

        await browser.OpenAsync(await browser.GetAuthorizationUrlAsync());

        Assert.False(await browser.IsSignedInAsync());
    }

    [Fact]
    public async Task SignIn_WithAnOldAuthorizationUrl_IsRefused()
    {
        var site = await sites.GetOrStartAsync(new(AlwaysSendsAuthTime: true));
        using var browser = new OidcBrowser(site.Api);
        var kept = await browser.GetAuthorizationUrlAsync();
        await browser.SignInAsync(_userName, returnToApi: false);
        site.Api.AdvanceClock(TimeSpan.FromMinutes(20));
        browser.RemovesLoginParameters = true;

        await browser.OpenAsync(kept);

        Assert.False(await browser.IsSignedInAsync());
    }

    [Theory]
    [InlineData(false, -200)]
    [InlineData(true, 200)]
    public async Task SignIn_AfterAuthenticatingAgain_SucceedsDespiteClockSkew(bool pushedRequests, int skewSeconds)
    {
        var site = await sites.GetOrStartAsync(pushedRequests ? s_pushedRequestsAndNoEndSession : new OidcFeatures());
        using var browser = new OidcBrowser(site.Api);
        await site.AdvanceProviderClockAsync(skewSeconds);
        await browser.SignInAsync(_userName);
        Assert.True(await browser.IsSignedInAsync());
        await browser.SignOutAsync();
        await site.AdvanceProviderClockAsync(seconds: 60);

        var challenge = await browser.GetAuthorizationUrlAsync();
        Assert.Equal(pushedRequests, challenge.Query.Contains("request_uri=", StringComparison.Ordinal));
        await browser.SignInAsync(_userName);

        Assert.True(await browser.IsSignedInAsync());
    }

    [Theory]
    [InlineData(ProviderBehaviour.Authentic, 0)]
    [InlineData(ProviderBehaviour.Authentic, 240)]
    [InlineData(ProviderBehaviour.LemonLdap, 8)]
    [InlineData(ProviderBehaviour.LemonLdap, 240)]
    public async Task SignIn_ProviderThatChecksTheRequestAfterEachForm_NeedsOneLogin(
        ProviderBehaviour behaviour,
        int readingSeconds
    )
    {
        var site = await sites.GetOrStartAsync(new());
        await site.Provider.SetBehaviourAsync(behaviour);
        using var browser = new OidcBrowser(site.Api);

        Assert.Equal(1, await SubmitAllFormsAsync(site, browser, _userName, readingSeconds));

        Assert.True(await browser.IsSignedInAsync());
    }

    [Theory]
    [InlineData(ProviderBehaviour.Standard, 30)]
    [InlineData(ProviderBehaviour.Authentic, 30)]
    [InlineData(ProviderBehaviour.Authentic, 3_600)]
    [InlineData(ProviderBehaviour.LemonLdap, 30)]
    [InlineData(ProviderBehaviour.LemonLdap, 3_600)]
    [InlineData(ProviderBehaviour.IgnoresMaxAge, 30)]
    [InlineData(ProviderBehaviour.IgnoresMaxAge, 3_600)]
    public async Task SignIn_WhileThePreviousUserIsLoggedInAtTheProvider_SignsInTheNextUser(
        ProviderBehaviour behaviour,
        int loginAgeSeconds
    )
    {
        var site = await sites.GetOrStartAsync(new());
        using var browser = new OidcBrowser(site.Api);
        await browser.SignInAsync($"Previous-{_userName}", returnToApi: false);
        await site.Provider.SetBehaviourAsync(behaviour);
        await site.AdvanceProviderClockAsync(loginAgeSeconds);

        Assert.Equal(1, await SubmitAllFormsAsync(site, browser, _userName, readingSeconds: 8));

        Assert.True(await browser.IsSignedInAsync());
        Assert.Equal([_userName], await ListSignedInNamesAsync(site));
    }

    [Theory]
    [InlineData(ProviderBehaviour.Standard, 0)]
    [InlineData(ProviderBehaviour.Authentic, 0)]
    [InlineData(ProviderBehaviour.LemonLdap, 0)]
    [InlineData(ProviderBehaviour.IgnoresMaxAgeAndPrompt, 0)]
    [InlineData(ProviderBehaviour.IgnoresMaxAgeAndPrompt, 3_600)]
    public async Task SignIn_PreviousLoginCannotBeReplaced_SaysWhatToDo(
        ProviderBehaviour behaviour,
        int loginAgeSeconds
    )
    {
        var site = await sites.GetOrStartAsync(new());
        using var browser = new OidcBrowser(site.Api);
        await browser.SignInAsync($"Previous-{_userName}");
        await browser.SignOutAsync();
        await site.Provider.SetBehaviourAsync(behaviour);
        await site.AdvanceProviderClockAsync(loginAgeSeconds);

        Assert.Equal(0, await SubmitAllFormsAsync(site, browser, _userName, readingSeconds: 0));

        Assert.False(await browser.IsSignedInAsync());
        Assert.Contains("Wait 30 seconds", browser.LastResponseBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SignIn_AfterAUserWithoutARole_AsksForANewLoginAndKeepsTheDestination()
    {
        var site = await sites.GetOrStartAsync(new());
        using var browser = new OidcBrowser(site.Api);
        await browser.SubmitAllFormsAsync(CreateCredentials($"No-{_userName}", "visitor"), () => Task.CompletedTask);
        Assert.Equal("/console/sign-in?problem=role", browser.Url.PathAndQuery);
        await site.AdvanceProviderClockAsync(seconds: 60);

        var loginPage = await browser.OpenAsync(new Uri($"{OidcBrowser.ApiBaseUrl}/console/oidc?next=/console/audit"));
        using var form = new FormUrlEncodedContent(CreateCredentials(_userName, "staff"));
        var end = await browser.OpenAsync(loginPage, form);

        Assert.Equal("/console/audit", end.PathAndQuery);
    }

    [Fact]
    public async Task SignIn_IdTokenSignedWithTheClientSecret_SaysWhatToChange()
    {
        var site = await sites.GetOrStartAsync(new());
        await site.Provider.SetBehaviourAsync(ProviderBehaviour.SignsWithClientSecret);
        using var browser = new OidcBrowser(site.Api);
        using var admin = site.Api.CreateClientWithToken();

        await browser.SignInAsync(_userName);

        Assert.False(await browser.IsSignedInAsync());
        Assert.Contains("RS256", browser.LastResponseBody, StringComparison.Ordinal);
        await admin.WaitForAuditRecordAsync("RS256");
    }

    [Fact]
    public async Task SignOut_RedirectsToTheProviderWithAnIdTokenHintButNoReturnUrl()
    {
        var site = await sites.GetOrStartAsync(new());
        using var browser = new OidcBrowser(site.Api);
        await browser.SignInAsync(_userName);

        await browser.SignOutAsync();

        Assert.False(await browser.IsSignedInAsync());
        var refresh = Assert.Single(browser.LastResponseBody.Split("content=\"0;url=").Skip(1));
        var url = new Uri(WebUtility.HtmlDecode(refresh.Split('"')[0]));
        Assert.Equal("id_token_hint client_id", string.Join(' ', HttpUtility.ParseQueryString(url.Query).AllKeys));
        await browser.OpenAsync(url);
        Assert.Contains("op.logoutForm", browser.LastResponseBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SignOut_ProviderWithoutEndSessionEndpoint_EndsTheLocalSession()
    {
        var site = await sites.GetOrStartAsync(s_pushedRequestsAndNoEndSession);
        using var browser = new OidcBrowser(site.Api);
        await browser.SignInAsync(_userName);

        var end = await browser.SignOutAsync();

        Assert.Equal("/console/sign-in", end.PathAndQuery);
        Assert.False(await browser.IsSignedInAsync());
    }

    [Theory]
    [InlineData("staff", true)]
    [InlineData("visitors", false)]
    public async Task SignIn_InAnotherBrowser_EndsTheEarlierSessionIfTheGroupsHaveChanged(string roles, bool isKept)
    {
        var site = await sites.GetOrStartAsync(new());
        using var office = new OidcBrowser(site.Api);
        using var colleague = new OidcBrowser(site.Api);
        using var home = new OidcBrowser(site.Api);
        await office.SignInAsync(_userName);
        await colleague.SignInAsync($"Colleague-{_userName}");
        await site.AdvanceBothClocksAsync(seconds: 60);

        await home.SubmitAllFormsAsync(CreateCredentials(_userName, roles), () => Task.CompletedTask);

        Assert.Equal(isKept, await office.IsSignedInAsync());
        Assert.True(await colleague.IsSignedInAsync());
    }

    [Fact]
    public async Task BackchannelLogout_BySubject_EndsOnlyEarlierSessionsOfThatUser()
    {
        var site = await sites.GetOrStartAsync(new());
        using var ada = new OidcBrowser(site.Api);
        using var bob = new OidcBrowser(site.Api);
        await ada.SignInAsync(_userName);
        await bob.SignInAsync("Bob");
        var token = site.Provider.CreateSignedJwt(CreateLogoutClaims(site));
        var otherSession = CreateLogoutClaims(site);
        otherSession["sid"] = "another-browser";

        Assert.Equal(HttpStatusCode.OK, await PostLogoutAsync(site, site.Provider.CreateSignedJwt(otherSession)));
        Assert.True(await ada.IsSignedInAsync());
        Assert.Equal(HttpStatusCode.OK, await PostLogoutAsync(site, token));
        Assert.False(await ada.IsSignedInAsync());
        Assert.True(await bob.IsSignedInAsync());

        await site.AdvanceProviderClockAsync(seconds: 60);
        await ada.SignInAsync(_userName);
        await PostLogoutAsync(site, token);
        Assert.True(await ada.IsSignedInAsync());
    }

    [Fact]
    public async Task BackchannelLogout_WithAnInvalidToken_IsRefused()
    {
        var site = await sites.GetOrStartAsync(new());
        using var browser = new OidcBrowser(site.Api);
        await browser.SignInAsync(_userName);
        using var otherKey = RSA.Create(2048);
        var now = site.Api.Now.ToUnixTimeSeconds();
        var payload = site.Provider.CreateSignedJwt(CreateLogoutClaims(site)).Split('.')[1];
        var tokens = new Dictionary<string, string>
        {
            ["empty"] = "",
            ["no JWT"] = "a.b.c",
            ["unsigned"] = $"{Base64Url.EncodeToString("""{"alg":"none"}"""u8)}.{payload}.",
            ["other key"] = site.Provider.CreateSignedJwt(CreateLogoutClaims(site), otherKey),
            ["other issuer"] = With("iss", "https://elsewhere.example"),
            ["other audience"] = With("aud", "another-client"),
            ["expired"] = With("exp", now - 3_600),
            ["old"] = With("iat", now - 3_600),
            ["from the future"] = With("iat", now + 3_600),
            ["no iat"] = With("iat", value: null),
            ["no jti"] = With("jti", value: null),
            ["no sub or sid"] = With("sub", value: null),
            ["no events"] = With("events", value: null),
            ["events as text"] = With("events", LogoutEvent),
            ["other event"] = With("events", new JsonObject { ["other"] = new JsonObject() }),
            ["event that is no object"] = With("events", new JsonObject { [LogoutEvent] = true }),
            ["nonce"] = With("nonce", "n"),
        };

        foreach (var (fault, token) in tokens)
        {
            Assert.Equal((fault, HttpStatusCode.BadRequest), (fault, await PostLogoutAsync(site, token)));
        }

        Assert.True(await browser.IsSignedInAsync());

        string With(string name, JsonNode? value)
        {
            var claims = CreateLogoutClaims(site);
            claims.Remove(name);
            if (value is not null)
            {
                claims[name] = value;
            }

            return site.Provider.CreateSignedJwt(claims);
        }
    }

    private static Dictionary<string, string> CreateCredentials(string name, string roles) =>
        new(StringComparer.Ordinal) { ["name"] = name, ["roles"] = roles };

    private static Task<int> SubmitAllFormsAsync(
        OidcEnvironment site,
        OidcBrowser browser,
        string name,
        int readingSeconds
    ) =>
        browser.SubmitAllFormsAsync(CreateCredentials(name, "staff"), () =>
            site.AdvanceBothClocksAsync(readingSeconds)
        );

    /// <summary>Returns the names of this test's users who have a session.</summary>
    private async Task<IEnumerable<string>> ListSignedInNamesAsync(OidcEnvironment site)
    {
        using var admin = site.Api.CreateClientWithToken();
        var sessions = await admin.GetFromJsonAsync<JsonNode>($"/api/sessions?search={_userName}", Cancellation);
        return sessions!["items"]!.AsArray().Select(session => (string)session!["name"]!);
    }

    private JsonObject CreateLogoutClaims(OidcEnvironment site) =>
        new()
        {
            ["iss"] = site.Provider.Issuer,
            ["aud"] = "actors",
            ["sub"] = $"id-{_userName}",
            ["iat"] = site.Api.Now.ToUnixTimeSeconds(),
            ["exp"] = site.Api.Now.ToUnixTimeSeconds() + 120,
            ["jti"] = Guid.NewGuid().ToString(),
            ["events"] = new JsonObject { [LogoutEvent] = new JsonObject() },
        };

    private static async Task<HttpStatusCode> PostLogoutAsync(OidcEnvironment site, string token)
    {
        using var client = site.Api.CreateClient();
        using var form = new FormUrlEncodedContent([new("logout_token", token)]);
        using var response = await client.PostAsync("/console/oidc/backchannel-logout".ToUri(), form, Cancellation);
        return response.StatusCode;
    }
}
