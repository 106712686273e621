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
    [InlineData(false)]
    [InlineData(true)]
    public async Task SignIn_ReusingTheProviderSessionAfterSignOut_IsRefused(bool alwaysSendsAuthTime)
    {
        var site = await sites.GetOrStartAsync(new(AlwaysSendsAuthTime: alwaysSendsAuthTime));
        using var browser = new OidcBrowser(site.Api);
        var preparedEarlier = await browser.GetAuthorizationUrlAsync();
        await browser.SignInAsync(_userName);
        Assert.True(await browser.IsSignedInAsync());
        await browser.SignOutAsync();

        foreach (var challenge in (Uri[])[await browser.GetAuthorizationUrlAsync(), preparedEarlier])
        {
            var end = await browser.OpenAsync(OidcBrowser.RemoveForcedLoginParameters(challenge));

            Assert.False(await browser.IsSignedInAsync());
            Assert.Equal("/console/sign-in?problem=provider", end.PathAndQuery);
        }
    }

    [Fact]
    public async Task SignIn_ReusingAnOlderProviderSession_IsRefused()
    {
        var site = await sites.GetOrStartAsync(new(AlwaysSendsAuthTime: true));
        using var browser = new OidcBrowser(site.Api);
        await browser.SignInAsync(_userName, returnToApi: false);
        await site.AdvanceProviderClockAsync(seconds: 120);

        await browser.OpenAsync(OidcBrowser.RemoveForcedLoginParameters(await browser.GetAuthorizationUrlAsync()));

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

        await browser.OpenAsync(OidcBrowser.RemoveForcedLoginParameters(kept));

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
        await site.AdvanceProviderClockAsync(seconds: 5);

        var challenge = await browser.GetAuthorizationUrlAsync();
        Assert.Equal(pushedRequests, challenge.Query.Contains("request_uri=", StringComparison.Ordinal));
        await browser.SignInAsync(_userName);

        Assert.True(await browser.IsSignedInAsync());
    }

    [Fact]
    public async Task SignIn_AsksTheProviderForANewAuthentication()
    {
        var site = await sites.GetOrStartAsync(new(UsesPushedAuthorizationRequests: false));
        using var browser = new OidcBrowser(site.Api);

        var parameters = (await browser.GetAuthorizationUrlAsync()).Query.Split('&');

        Assert.Contains("max_age=0", parameters);
        Assert.Contains("prompt=login", parameters);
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

        await site.AdvanceProviderClockAsync(seconds: 5);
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
