using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Tests that a file's card shows the options with which its PIN prints, or says that it does not.</summary>
public sealed class PrintOptionsTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Options_TypedWithTheCursorLeftInTheField_AreStoredOrMarkedAsUnsaved()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        var pin = await page.UploadAsMemberAsync("essay.pdf", pages: 12);
        await page.OpenOptionsAsync();
        var pages = phone.Page.Locator("[name=pages]");
        var copies = phone.Page.Locator("[name=copies]");

        await pages.PressSequentiallyAsync("1-2");
        await Expect(phone.Page.Locator(".summary-text")).ToHaveTextAsync("2 sheets · Single-sided");
        await Expect(pages).ToBeFocusedAsync();
        Assert.Equal(2, await ReadSheetsAsync(api, pin));

        await copies.FillAsync("x");
        await page.ExpectTextAsync(".unsaved", "The PIN still prints with the previous options (sheets: 2).");
        await page.ExpectTextAsync("#title", "Print a document");
        await page.ExpectTextAsync("#selection-words", "Not saved yet");
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-options-invalid", savesWholePage: true);

        await phone.Browser.SetOfflineAsync(true);
        await copies.FillAsync("3");
        await page.ExpectTextAsync(".unsaved", "The PIN may still print with the previous options (sheets: 2).");
        await page.ExpectTextAsync(".file .problem", "Keep this page open");
        await page.ExpectTextAsync(".summary-text", "Not saved yet");

        await phone.Browser.SetOfflineAsync(false);
        await page.ExpectTextAsync(".summary-text", "6 sheets");
        await page.ExpectTextAsync("#title", "Ready to print");
        await Expect(phone.Page.Locator(".unsaved")).ToBeHiddenAsync();
        Assert.Equal(6, await ReadSheetsAsync(api, pin));
    }

    [Fact]
    public async Task Options_TypedJustBeforeThePageIsHiddenOrClosed_AreStored()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        var pin = await page.UploadAsMemberAsync("essay.pdf", pages: 12);
        await page.OpenOptionsAsync();

        // With the page's timers stopped, a pause in typing saves nothing.
        await phone.Page.Clock.InstallAsync();
        await phone.Page.Clock.PauseAtAsync(TimeProvider.System.GetUtcNow().AddMinutes(1).UtcDateTime);
        await phone.Page.Locator("[name=pages]").FillAsync("1-2");
        await page.ExpectTextAsync(".pin-row", "Saving…");
        await phone.Page.EvaluateAsync(
            """
            () => {
              Object.defineProperty(document, 'hidden', { value: true, configurable: true });
              document.dispatchEvent(new Event('visibilitychange'));
              delete document.hidden;
            }
            """
        );
        await page.ExpectTextAsync(".pin-row", "Valid until");
        Assert.Equal(2, await ReadSheetsAsync(api, pin));

        await phone.Page.Locator("[name=copies]").FillAsync("3");
        await phone.Page.CloseAsync(new() { RunBeforeUnload = true });
        await Poll.UntilAsync(async () => await ReadSheetsAsync(api, pin) == 6, Cancellation);
    }

    [Fact]
    public async Task Options_ChangedInTwoTabs_AreMergedAndShownInBoth()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await phone.Page.Locator("#own-device").CheckAsync();
        var pin = await page.UploadAsMemberAsync("essay.pdf", pages: 12);
        await page.OpenOptionsAsync();
        var other = await phone.Browser.NewPageAsync();
        await other.GotoAsync(phone.Page.Url);
        await Expect(other.Locator(".summary-text")).ToContainTextAsync("12 sheets");
        await other.Locator(".file summary").ClickAsync();

        // The second tab gets no news, like one in the background.
        await other.RouteAsync("**/api/print/files/**", route => route.AbortAsync());
        await phone.Page.Locator("[name=pages]").FillAsync("1-3");
        await page.ExpectTextAsync(".summary-text", "3 sheets");
        await other.Locator("[name=copies]").FillAsync("2");

        await Expect(other.Locator("[name=pages]")).ToHaveValueAsync("1-3");
        await page.ExpectTextAsync(".summary-text", "6 sheets");
        Assert.Equal(6, await ReadSheetsAsync(api, pin));

        // The first tab still has its cursor in this field.
        await other.Locator("[name=pages]").FillAsync("5");
        await Expect(phone.Page.Locator("[name=pages]")).ToHaveValueAsync("5");
    }

    private static async Task<int> ReadSheetsAsync(ApiServer api, string pin)
    {
        using var client = api.CreateClient(admin: false);
        var file = await client.GetFromJsonAsync<JsonElement>($"/api/print/files/{pin}", Cancellation);
        return file.GetProperty("sheets").GetInt32();
    }
}
