using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class StaffAccountTests
{
    private const string Password = "violet tractor under rain";

    [Fact]
    public async Task Colleague_OnceInvited_SignsInWithAPasswordAndAPasskeyUntilDeactivated()
    {
        await using var api = await TestApi.StartAsync();

        // Passkeys do not work at an IP address.
        var site = new Uri($"http://localhost:{api.BaseAddress.Port}");
        await using var admin = await ConsoleBrowser.OpenAsync(site, "/console/team");
        await admin.ClickAsync("Invite a colleague");
        await admin.Field("Name").FillAsync("Zoé Martin");
        await admin.Field("Email address").FillAsync("zoe@example.org");
        await admin.Field("Arranges meetings").CheckAsync();
        await admin.SubmitDialogAsync();
        var link = await admin.MainContent.Locator("code").InnerTextAsync();
        await admin.Page.AssertAccessibleAndResponsiveAsync("console-team");

        await using var colleague = await ConsoleBrowser.OpenAsync(site, link, token: null);
        await AddVirtualAuthenticatorAsync(colleague.Page);
        await Expect(colleague.Field("Email address")).ToHaveValueAsync("zoe@example.org");
        await colleague.Field("New password").FillAsync("password1234");
        await colleague.ClickAsync("Save and sign in");
        await Expect(colleague.MainContent).ToContainTextAsync("too easy to guess");
        await colleague.Page.AssertAccessibleAndResponsiveAsync("console-invitation");
        await colleague.Field("New password").FillAsync(Password);
        await colleague.ClickAsync("Save and sign in");

        await colleague.ClickMenuAsync("My account");
        await colleague.Field("Name of the passkey").FillAsync("Laptop");
        await colleague.Field("Your password").FillAsync(Password);
        await colleague.ClickAsync("Add a passkey");
        await Expect(colleague.Row("Laptop")).ToBeVisibleAsync();
        await colleague.Page.AssertAccessibleAndResponsiveAsync("console-account", savesWholePage: true);

        await colleague.ClickMenuAsync("Sign out");
        await colleague.Field("Email address").FillAsync("zoe@example.org");
        await colleague.Field("Password").FillAsync(Password);
        await colleague.Page.AssertAccessibleAndResponsiveAsync("console-sign-in-account");
        await colleague.ClickAsync("Sign in");
        await colleague.ClickMenuAsync("Sign out");
        await colleague.ClickAsync("Sign in with a passkey");
        await Expect(colleague.Page.Locator("#menu")).ToContainTextAsync("Meetings");

        // A change of roles reaches the open console.
        await admin.MainContent.Locator(".list[aria-label='Team'] .row-link").ClickAsync();
        await admin.ClickAsync("Edit roles");
        await admin.Field("Arranges meetings").UncheckAsync();
        await admin.Field("Handles permits").CheckAsync();
        await admin.SubmitDialogAsync();
        await Expect(colleague.Page.Locator("#menu a")).ToHaveTextAsync(["Home", "Permits", "My account"]);

        // The end of a session clears the drafts, even without a click on "Sign out".
        await colleague.ClickMenuAsync("My account");
        await colleague.ClickAsync("Laptop");
        await colleague.ClickAsync("Rename");
        await colleague.Field("Name").FillAsync("half typed");
        Assert.Contains("half typed", await ReadSessionStorageAsync(colleague.Page), StringComparison.Ordinal);
        await admin.ClickAsync("Deactivate");
        await admin.SubmitDialogAsync();
        await Expect(colleague.PageHeading).ToHaveTextAsync("Sign in to the console");
        await colleague.Page.WaitForLoadStateAsync();
        Assert.DoesNotContain("half typed", await ReadSessionStorageAsync(colleague.Page), StringComparison.Ordinal);
        await colleague.ClickAsync("Sign in with a passkey");
        await Expect(colleague.MainContent).ToContainTextAsync("The passkey was not accepted.");

        await colleague.Page.GotoAsync($"{api.BaseAddress}console/sign-in");
        await Expect(colleague.MainContent.GetByText("Sign in with a passkey")).ToBeHiddenAsync();
    }

    private static Task<string> ReadSessionStorageAsync(IPage page) =>
        page.EvaluateAsync<string>("JSON.stringify(sessionStorage)");

    private static async Task AddVirtualAuthenticatorAsync(IPage page)
    {
        var devTools = await page.Context.NewCDPSessionAsync(page);
        var options = new Dictionary<string, object>
        {
            ["protocol"] = "ctap2",
            ["transport"] = "internal",
            ["hasResidentKey"] = true,
            ["hasUserVerification"] = true,
            ["isUserVerified"] = true,
        };
        await devTools.SendAsync("WebAuthn.enable");
        await devTools.SendAsync("WebAuthn.addVirtualAuthenticator", new() { ["options"] = options });
    }
}
