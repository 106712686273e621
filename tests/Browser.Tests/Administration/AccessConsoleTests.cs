using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class AccessConsoleTests
{
    [Fact]
    public async Task Token_CreatedAndThenRevoked_ShowsItsLastUseAndSignsOutItsUser()
    {
        await using var api = await TestApi.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/tokens");
        await desk.ClickAsync("New API key");
        await desk.Field("Name").FillAsync("Zoé Auditor");
        await desk.Field("Expires on").FillAsync("2999-01-31");
        await desk.ClickAsync("Create");
        await Expect(desk.Dialog).ToContainTextAsync("Tick at least one role.");
        await Expect(desk.Dialog.Locator("[role=alert]")).ToBeInViewportAsync();
        await desk.Field("Reads the audit log").CheckAsync();
        await desk.Dialog.Locator("summary").ClickAsync();
        await desk.Field("admin").CheckAsync();
        await Expect(desk.Field("Administers everything")).ToBeCheckedAsync();
        await desk.Field("Administers everything").UncheckAsync();
        // A reload restores the form's unsaved values. The admin scope, which was checked and then unchecked, must stay
        // unchecked.
        await desk.Page.ReloadAsync();
        await Expect(desk.Field("Reads the audit log")).ToBeCheckedAsync();
        // The only submission was refused, so the form must not warn that it was already sent.
        await Expect(desk.Dialog.Locator("form[data-sent]")).ToHaveCountAsync(0);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-token-new");
        await desk.SubmitDialogAsync();
        var token = await desk.MainContent.Locator("code").InnerTextAsync();

        await using var colleague = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/audit", token);
        await Expect(colleague.Page.Locator("#menu a")).ToHaveTextAsync(["Home", "Audit log"]);
        await colleague.Page.EvaluateAsync("Blazor.navigateTo('/console/tokens')");
        await Expect(colleague.PageHeading).ToHaveTextAsync("This page is restricted");
        await desk.Field("Search").FillAsync("auditor zoe");
        var key = desk.MainContent.Locator(".list[aria-label='API keys'] tbody tr");
        await Expect(key).ToContainTextAsync(["Signed in"]);
        await Expect(key).ToContainTextAsync(["31 Jan 2999 00:00"]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-tokens");

        await desk.ClickAsync("Zoé Auditor");
        await Expect(desk.DetailValue("Created")).ToContainTextAsync("admin (");
        await Expect(desk.MainContent).ToContainTextAsync("POST /console/sign-in");
        await desk.ClickAsync("Revoke");
        await desk.SubmitDialogAsync();

        await Expect(desk.StatusNotice).ToContainTextAsync("The API key is revoked.");
        await Expect(desk.Row("Zoé")).ToHaveCountAsync(0);
        await Expect(colleague.PageHeading).ToHaveTextAsync("Sign in to the console");
        await desk.ClickMenuAsync("Audit log");
        await Expect(desk.PageHeading).ToHaveTextAsync("Audit log");
        await desk.Field("Search").FillAsync("create Zoé");
        await Expect(desk.Row("Created an API key")).ToContainTextAsync("admin");
    }

    [Fact]
    public async Task SecurityLog_IsSearchedSortedAndPaged_InFrench()
    {
        await using var api = await TestApi.StartAsync();
        using var client = api.CreateClient();
        for (var i = 10; i < 35; i++)
        {
            using var refused = await client.DeleteAsync(
                new Uri($"/api/tokens/lost-{i}", UriKind.Relative),
                TestContext.Current.CancellationToken
            );
        }

        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/audit", locale: "fr-FR");
        await desk.Field("Rechercher").FillAsync("delete LOST-");
        await desk.ClickAsync("Refus et échecs");
        await Expect(desk.MainContent).ToContainTextAsync("1–20 sur 25");
        await Expect(desk.Row().First).ToContainTextAsync("lost-34");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-audit");
        await desk.ClickAsync("Suivant");
        await Expect(desk.Row()).ToHaveCountAsync(5);
        await desk.ClickAsync("Quand");
        await Expect(desk.Row().First).ToContainTextAsync("lost-10");
        await desk.Field("Au").FillAsync("2020-01-01");
        await Expect(desk.MainContent).ToContainTextAsync("Aucun résultat");
    }
}
