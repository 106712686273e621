using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class SignInTests
{
    private const string OidcSignInLabel = "Sign in with your work account";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SignIn_WithOidc_GrantsTheScopesOfTheMappedRoles()
    {
        await using var provider = new IdentityProvider();
        var authority = provider.Issuer;
        await using var api = await TestApi.StartAsync(
            $"--Oidc:Authority={authority}",
            "--Oidc:ClientId=actors",
            $"--Oidc:ClientSecret={IdentityProvider.Secret}",
            "--Oidc:Roles:0=events=tallying",
            "--Oidc:Roles:1=security=audit.read"
        );
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/audit", token: null);
        await desk.ClickAsync(OidcSignInLabel);
        await Expect(desk.MainContent).ToContainTextAsync("Signing in with your work account failed");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-sign-in");

        await provider.StartAsync(api.BaseAddress);
        await SignInAsync("Mallory", "admin");
        await Expect(desk.MainContent).ToContainTextAsync("Your account has no role here");
        await desk.Page.GotoAsync("/console/oidc/callback?code=forged&state=forged");
        await Expect(desk.MainContent).ToContainTextAsync("Signing in with your work account failed");
        await provider.AdvanceClockAsync(seconds: 30);
        await SignInAsync("Ada", "events security");

        await Expect(desk.Page.Locator("#menu a")).ToHaveTextAsync(["Home", "Events", "Audit log"]);
        await Expect(desk.Row("Mallory")).ToContainTextAsync("Refused");
        await using var admin = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/team");
        await admin.Row("oidc:id-Ada").Locator(".row-link").ClickAsync();
        await admin.ClickAsync("End session");
        await admin.SubmitDialogAsync();
        await Expect(admin.MainContent.Locator(".list[aria-label='Sign-in sessions']")).ToBeFocusedAsync();
        await Expect(desk.MainContent).ToContainTextAsync("Sign in to the console");

        async Task SignInAsync(string name, string roles)
        {
            await desk.Page.GotoAsync("/console/audit");
            await desk.ClickAsync(OidcSignInLabel);
            await desk.Field("Name").FillAsync(name);
            await desk.Field("Roles").FillAsync(roles);
            await desk.ClickAsync("Continue");
        }
    }

    [Fact]
    public async Task SignOut_InTheConsoleOrAtTheIdentityProvider_EndsBothSessions()
    {
        await using var provider = new IdentityProvider { PushedRequests = true };
        await using var api = await TestApi.StartAsync(
            $"--Oidc:Authority={provider.Issuer}",
            "--Oidc:ClientId=actors",
            $"--Oidc:ClientSecret={IdentityProvider.Secret}",
            "--Oidc:Roles=staff=admin",
            "--Oidc:ReturnAfterSignOut=true"
        );
        await provider.StartAsync(api.BaseAddress);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, token: null);

        await SignInAsync("Ada");
        await desk.ClickMenuAsync("Sign out");
        await desk.ClickAsync("Sign out");
        await Expect(desk.Page).ToHaveURLAsync($"{api.BaseAddress}console/sign-in");
        Assert.DoesNotContain(await desk.Page.Context.CookiesAsync(), cookie => cookie.Name == "_session");

        await SignInAsync("Bob");
        var providerTab = await desk.Page.Context.NewPageAsync();
        await providerTab.GotoAsync($"{provider.Issuer}/session/end");
        await providerTab.GetByRole(AriaRole.Button).ClickAsync();
        await Expect(desk.MainContent).ToContainTextAsync("Sign in to the console");

        async Task SignInAsync(string name)
        {
            await desk.ClickAsync(OidcSignInLabel);
            await desk.Field("Name").FillAsync(name);
            await desk.Field("Roles").FillAsync("staff");
            await desk.ClickAsync("Continue");
            await Expect(desk.Page.Locator("#menu")).ToContainTextAsync(name);
        }
    }

    [Fact]
    public async Task IdleTimeout_IsResetByUserInteraction_ButNotByPolling()
    {
        await using var api = await TestApi.StartAsync("--Sessions:IdleTimeout=00:00:20");
        using var admin = api.CreateClient();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/tokens");

        var initial = await ReadIdleDeadlineAsync();
        while (await ReadIdleDeadlineAsync() == initial)
        {
            await desk.Field("Search").FillAsync($"{Guid.NewGuid()}");
        }

        await Expect(desk.MainContent).ToContainTextAsync("Sign in to the console");

        async Task<DateTimeOffset> ReadIdleDeadlineAsync()
        {
            var sessions = await admin.GetFromJsonAsync<JsonNode>("/api/sessions", Cancellation);
            return (DateTimeOffset)Assert.Single(sessions!["items"]!.AsArray())!["idleExpiresAt"]!;
        }
    }

    [Fact]
    public async Task StartPage_OnAPhone_LetsStaffSignInToTheConsole()
    {
        await using var api = await TestApi.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/", token: null);
        await desk.Page.SetViewportSizeAsync(360, 740);
        await desk.ClickAsync("Staff sign-in", desk.Page.Locator("footer"));
        await desk.Field("API key").FillAsync("act_wrong");
        await desk.Page.Keyboard.PressAsync("Enter");
        await Expect(desk.MainContent).ToContainTextAsync("This API key is unknown");
        await desk.Field("API key").FillAsync($" {ApiFactory.AdminToken} ");
        await desk.Page.Keyboard.PressAsync("Enter");
        await Expect(desk.PageHeading).ToHaveTextAsync("Home");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-start");

        await desk.ClickAsync("Français", desk.Page.Locator("footer"));
        await Expect(desk.PageHeading).ToHaveTextAsync("Accueil");
        await Expect(desk.Page).ToHaveURLAsync("/console");
        await desk.ClickAsync("Menu", desk.Page.Locator("header"));
        await desk.ClickMenuAsync("Se déconnecter");
        await Expect(desk.PageHeading).ToHaveTextAsync("Connexion à la console");
    }

    [Fact]
    public async Task Language_WhenTheCookieIsNotStoredInTime_StillChanges()
    {
        await using var api = await TestApi.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress);
        await desk.Page.EvaluateAsync("() => { Object.defineProperty(document, 'cookie', { set() {} }); }");

        await desk.ClickAsync("Français", desk.Page.Locator("footer"));

        await Expect(desk.PageHeading).ToHaveTextAsync("Accueil");
    }

    [Fact]
    public async Task Form_PartlyFilledByKeyboard_SurvivesANetworkOutageAndAnApiCrash()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, api.BaseAddress.Port));
        await using var desk = await ConsoleBrowser.OpenAsync(new Uri($"http://{network.Endpoint}"), "/console/tokens");
        var keyboard = desk.Page.Keyboard;
        var banner = desk.Page.Locator("#connection");
        await Expect(desk.MainContent).ToBeFocusedAsync();
        await keyboard.PressAsync("Tab");

        foreach (var fault in (string[])["network", "server"])
        {
            await keyboard.PressAsync("Enter");
            await Expect(desk.Field("Name")).ToBeFocusedAsync();
            await Expect(desk.Field("Name")).ToHaveValueAsync("");
            await keyboard.TypeAsync("Before ");
            network.RefuseConnections();
            await Expect(banner).ToBeVisibleAsync();
            await keyboard.TypeAsync($"and without {fault}");
            await keyboard.PressAsync("Tab");
            await keyboard.PressAsync("Space");
            if (fault == "server")
            {
                await api.KillAsync();
                await api.RestartAsync(Cancellation);
            }

            network.RestoreTraffic();
            await Expect(desk.Page.Locator("html:not(.offline) dialog[open]")).ToBeVisibleAsync();
            await desk.Field("For all events, including future ones").CheckAsync();
            await desk.SubmitDialogAsync();
            await Expect(desk.Row($"Before and without {fault}")).ToContainTextAsync("tally.admin");
        }

        // If a different user signs in while the page is disconnected, the page must not keep the first user's access.
        var organiser = desk
            .Page.APIRequest.CreateFormData()
            .Set("token", await desk.MainContent.Locator("code").InnerTextAsync());
        network.RefuseConnections();
        await desk.Page.APIRequest.PostAsync($"{api.BaseAddress}console/sign-in", new() { Form = organiser });
        network.RestoreTraffic();
        await Expect(desk.MainContent).ToContainTextAsync("Ask the person who gave you this address for access.");
    }
}
