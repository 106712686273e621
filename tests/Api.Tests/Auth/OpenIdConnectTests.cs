using System.Buffers.Text;
using System.Security.Cryptography;
using System.Web;

namespace Actors.Api.Tests.Auth;

/// <summary>Sign-in and sign-out against npm's oidc-provider.</summary>
public sealed class OpenIdConnectTests : IAsyncDisposable
{
    private const string LogoutEvent = "http://schemas.openid.net/event/backchannel-logout";

    private readonly ClockedApi _api = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _api.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task SignIn_AfterSignOutWithoutPromptLogin_IsRefused(bool alwaysSendsAuthTime)
    {
        await using var provider = new IdentityProvider { AlwaysSendsAuthTime = alwaysSendsAuthTime };
        using var browser = await StartAsync(provider);
        var preparedEarlier = await browser.ChallengeAsync();
        await browser.SignInAsync("Ada");
        Assert.True(await browser.IsSignedInAsync());
        await browser.SignOutAsync();

        foreach (var challenge in (Uri[])[await browser.ChallengeAsync(), preparedEarlier])
        {
            var end = await browser.OpenAsync(ProviderBrowser.WithoutLoginDemand(challenge));

            Assert.False(await browser.IsSignedInAsync());
            Assert.Equal("/console/sign-in?problem=provider", end.PathAndQuery);
        }
    }

    [Fact]
    public async Task SignIn_WithAnEarlierLoginThatWasNeverUsedHere_IsRefused()
    {
        await using var provider = new IdentityProvider { AlwaysSendsAuthTime = true };
        using var browser = await StartAsync(provider);
        await browser.SignInAsync("Ada", returnToSite: false);
        await provider.AdvanceClockAsync(seconds: 120);

        await browser.OpenAsync(ProviderBrowser.WithoutLoginDemand(await browser.ChallengeAsync()));

        Assert.False(await browser.IsSignedInAsync());
    }

    [Fact]
    public async Task SignIn_WithAChallengeKeptForLong_IsRefused()
    {
        await using var provider = new IdentityProvider { AlwaysSendsAuthTime = true };
        using var browser = await StartAsync(provider);
        var kept = await browser.ChallengeAsync();
        await browser.SignInAsync("Ada", returnToSite: false);
        _api.Advance(TimeSpan.FromMinutes(20));

        await browser.OpenAsync(ProviderBrowser.WithoutLoginDemand(kept));

        Assert.False(await browser.IsSignedInAsync());
    }

    [Theory]
    [InlineData(false, -200)]
    [InlineData(true, 200)]
    public async Task SignIn_WithANewLogin_SucceedsEachTimeDespiteClockSkew(bool pushedRequests, int skewSeconds)
    {
        await using var provider = new IdentityProvider { PushedRequests = pushedRequests };
        using var browser = await StartAsync(provider);
        await provider.AdvanceClockAsync(skewSeconds);
        await browser.SignInAsync("Ada");
        Assert.True(await browser.IsSignedInAsync());
        await browser.SignOutAsync();
        await provider.AdvanceClockAsync(seconds: 5);

        var challenge = await browser.ChallengeAsync();
        Assert.Equal(pushedRequests, challenge.Query.Contains("request_uri=", StringComparison.Ordinal));
        await browser.SignInAsync("Ada");

        Assert.True(await browser.IsSignedInAsync());
    }

    [Fact]
    public async Task SignOut_ByDefault_LeadsToTheProviderWithAHintAndNoUnregisteredAddress()
    {
        await using var provider = new IdentityProvider();
        using var browser = await StartAsync(provider);
        await browser.SignInAsync("Ada");

        await browser.SignOutAsync();

        Assert.False(await browser.IsSignedInAsync());
        var refresh = Assert.Single(browser.Page.Split("content=\"0;url=").Skip(1));
        var url = new Uri(WebUtility.HtmlDecode(refresh.Split('"')[0]));
        Assert.Equal("id_token_hint client_id", string.Join(' ', HttpUtility.ParseQueryString(url.Query).AllKeys));
        await browser.OpenAsync(url);
        Assert.Contains("op.logoutForm", browser.Page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SignOut_ProviderWithoutEndSessionEndpoint_EndsTheLocalSession()
    {
        await using var provider = new IdentityProvider { EndSession = false };
        using var browser = await StartAsync(provider);
        await browser.SignInAsync("Ada");

        var end = await browser.SignOutAsync();

        Assert.Equal("/console/sign-in", end.PathAndQuery);
        Assert.False(await browser.IsSignedInAsync());
    }

    [Fact]
    public async Task BackchannelLogout_BySubject_EndsOnlyEarlierSessionsOfThatUser()
    {
        await using var provider = new IdentityProvider();
        using var ada = await StartAsync(provider);
        using var bob = new ProviderBrowser(_api);
        await ada.SignInAsync("Ada");
        await bob.SignInAsync("Bob");
        var token = provider.Sign(LogoutClaims(provider));
        var otherSession = LogoutClaims(provider);
        otherSession["sid"] = "another-browser";

        Assert.Equal(HttpStatusCode.OK, await PostLogoutAsync(provider.Sign(otherSession)));
        Assert.True(await ada.IsSignedInAsync());
        Assert.Equal(HttpStatusCode.OK, await PostLogoutAsync(token));
        Assert.False(await ada.IsSignedInAsync());
        Assert.True(await bob.IsSignedInAsync());

        await provider.AdvanceClockAsync(seconds: 5);
        await ada.SignInAsync("Ada");
        await PostLogoutAsync(token);
        Assert.True(await ada.IsSignedInAsync());
    }

    [Fact]
    public async Task BackchannelLogout_WithAnInvalidToken_IsRefused()
    {
        await using var provider = new IdentityProvider();
        using var browser = await StartAsync(provider);
        await browser.SignInAsync("Ada");
        using var otherKey = RSA.Create(2048);
        var now = _api.Now.ToUnixTimeSeconds();
        var payload = provider.Sign(LogoutClaims(provider)).Split('.')[1];
        var tokens = new Dictionary<string, string>
        {
            ["empty"] = "",
            ["no JWT"] = "a.b.c",
            ["unsigned"] = $"{Base64Url.EncodeToString("""{"alg":"none"}"""u8)}.{payload}.",
            ["other key"] = provider.Sign(LogoutClaims(provider), otherKey),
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
            Assert.Equal((fault, HttpStatusCode.BadRequest), (fault, await PostLogoutAsync(token)));
        }

        Assert.True(await browser.IsSignedInAsync());

        string With(string name, JsonNode? value)
        {
            var claims = LogoutClaims(provider);
            claims.Remove(name);
            if (value is not null)
            {
                claims[name] = value;
            }

            return provider.Sign(claims);
        }
    }

    private JsonObject LogoutClaims(IdentityProvider provider) => new()
    {
        ["iss"] = provider.Issuer,
        ["aud"] = "actors",
        ["sub"] = "id-Ada",
        ["iat"] = _api.Now.ToUnixTimeSeconds(),
        ["exp"] = _api.Now.ToUnixTimeSeconds() + 120,
        ["jti"] = Guid.NewGuid().ToString(),
        ["events"] = new JsonObject { [LogoutEvent] = new JsonObject() },
    };

    private async Task<HttpStatusCode> PostLogoutAsync(string token)
    {
        using var client = _api.CreateClient();
        using var form = new FormUrlEncodedContent([new("logout_token", token)]);
        using var response = await client.PostAsync("/console/oidc/backchannel-logout".ToUri(), form, Stop);
        return response.StatusCode;
    }

    private async Task<ProviderBrowser> StartAsync(IdentityProvider provider)
    {
        await provider.StartAsync(new Uri(ProviderBrowser.Site));
        _api.Settings["Oidc:Authority"] = provider.Issuer;
        _api.Settings["Oidc:ClientId"] = "actors";
        _api.Settings["Oidc:ClientSecret"] = IdentityProvider.Secret;
        _api.Settings["Oidc:Roles"] = "staff=admin";
        return new ProviderBrowser(_api);
    }
}
