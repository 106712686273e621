namespace Actors.SystemTests.Auth;

/// <summary>Tests single sign-on with the real LemonLDAP::NG. A demonstration user's password is their name.</summary>
public sealed class LemonLdapTests
{
    private const int ReadingSeconds = 8;

    [Fact]
    public async Task SignIn_OnASharedComputerWithAConsentPage_AsksEachPersonToLogInOnce()
    {
        await using var provider = new LemonLdapServer("RS256");
        await using var api = await StartApiAsync(provider);
        using var browser = new OidcBrowser(api);

        Assert.Equal(1, await SignInAsync("dwho"));
        Assert.Equal("Doctor Who", await browser.GetSignedInNameAsync());

        await browser.SignOutAsync();
        await AdvanceClocksAsync(seconds: 60);
        Assert.Equal(1, await SignInAsync("rtyler"));
        Assert.Equal("Rose Tyler", await browser.GetSignedInNameAsync());

        await browser.SignOutAsync();
        Assert.Equal(0, await SignInAsync("msmith"));
        Assert.Equal("/console/sign-in?problem=reused-login", browser.Url.PathAndQuery);
        Assert.False(await browser.IsSignedInAsync());

        Task<int> SignInAsync(string user) =>
            browser.SubmitAllFormsAsync(CreateCredentials(user), () => AdvanceClocksAsync(ReadingSeconds));

        Task AdvanceClocksAsync(int seconds)
        {
            api.AdvanceClock(TimeSpan.FromSeconds(seconds));
            return provider.AdvanceClockAsync(seconds);
        }
    }

    [Fact]
    public async Task SignIn_IdTokenSignedWithTheClientSecret_SaysWhatToChange()
    {
        await using var provider = new LemonLdapServer("HS512");
        await using var api = await StartApiAsync(provider);
        using var browser = new OidcBrowser(api);

        await browser.SubmitAllFormsAsync(CreateCredentials("dwho"), () => Task.CompletedTask);

        Assert.Contains("RS256", browser.LastResponseBody, StringComparison.Ordinal);
        Assert.False(await browser.IsSignedInAsync());
    }

    private static Dictionary<string, string> CreateCredentials(string user) =>
        new(StringComparer.Ordinal) { ["user"] = user, ["password"] = user };

    private static async Task<AdjustableClockApi> StartApiAsync(LemonLdapServer provider)
    {
        await provider.WaitUntilReadyAsync();
        var api = new AdjustableClockApi();
        api.Settings["Oidc:Authority"] = provider.Issuer;
        api.Settings["Oidc:ClientId"] = "actors";
        api.Settings["Oidc:ClientSecret"] = LemonLdapServer.Secret;
        api.Settings["Oidc:Roles"] = "users=admin";
        await api.StartAsync();
        return api;
    }
}
