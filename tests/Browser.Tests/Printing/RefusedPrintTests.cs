using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Tests that no page says "ready" while a print would be refused.</summary>
public sealed class RefusedPrintTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Terminal_LockedByWrongPins_PointsToItsQrCodeUntilStaffUnlockIt()
    {
        await using var api = await PrintTestSetup.StartApiAsync(new ServerClock(), "--Print:TerminalPinMisses", "2");
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var kiosk = await Phone.CreateAsync();
        await kiosk.OpenAsync("en-GB", cameras: 0);
        await kiosk.Page.SetViewportSizeAsync(1280, 800);
        await kiosk.Page.GotoAsync(new Uri(api.BaseAddress, $"/terminal#token={token}").ToString());
        var connection = kiosk.Page.Locator("#connection");
        await Expect(connection).ToHaveTextAsync("Ready for printing");

        await EnterWrongPinAsync(kiosk.Page);
        await Expect(kiosk.Page.Locator("#pin-answer")).ToContainTextAsync("PIN not found");
        await EnterWrongPinAsync(kiosk.Page);

        var notice = kiosk.Page.Locator("#pin-lock");
        await Expect(notice).ToBeVisibleAsync();
        await kiosk.Page.ReloadAsync();
        await Expect(notice).ToBeVisibleAsync();
        await Expect(connection).ToHaveTextAsync("Ready for printing by QR code");
        await Expect(kiosk.Page.Locator("#keys")).ToBeHiddenAsync();
        await kiosk.Page.AssertAccessibleAndResponsiveAsync("kiosk-locked");
        await kiosk.Page.Locator("#languages [lang=ru]").ClickAsync();
        await Expect(notice).ToContainTextAsync("Клавиатура заблокирована");
        await kiosk.SaveScreenshotAsync("kiosk-locked-ru");

        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console");
        await Expect(desk.MainContent).ToContainTextAsync("Wrong PINs have locked the keypad of “Hall”");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-home-locked");
        await desk.Page.GotoAsync("/console/print/terminals");
        await Expect(desk.Row("Hall")).ToContainTextAsync("Keypad locked");
        await desk.ClickAsync("Hall");
        await Expect(desk.MainContent).ToContainTextAsync("Printing by QR code still works");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-terminal-locked");
        await desk.ClickAsync("Unlock the keypad");

        await Expect(desk.Row("Hall")).ToContainTextAsync("Online");
        await Expect(kiosk.Page.Locator("#keys")).ToBeVisibleAsync();
        await Expect(notice).ToBeHiddenAsync();
    }

    [Fact]
    public async Task PrintPage_OfABlockedMember_IsReadyOnlyOnceTheLimitCoversTheFile()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await SetLimitAsync(api, 0);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(4)));

        await page.ExpectTextAsync(".file .problem", "Printing is blocked");
        await page.ExpectTextAsync("#title", "Print a document");
        await Expect(phone.Page.Locator(".pin-row")).ToBeHiddenAsync();
        await Expect(phone.Page.Locator("#print-now")).ToBeHiddenAsync();
        await page.SaveScreenshotAsync("print-blocked");

        await SetLimitAsync(api, 3);
        await page.ExpectTextAsync(".file .problem", "only 3 more sheets");
        await page.ExpectTextAsync("#title", "Print a document");
        await Expect(phone.Page.Locator("#next")).ToBeHiddenAsync();
        await page.SaveScreenshotAsync("print-too-few-sheets");

        await SetLimitAsync(api, 4);
        await page.ExpectTextAsync("#title", "Ready to print");
        await Expect(page.Pins).ToBeVisibleAsync();
    }

    private static async Task EnterWrongPinAsync(IPage kiosk)
    {
        await kiosk.Locator("#clear").ClickAsync();
        await kiosk.Keyboard.TypeAsync("NOSUCH");
        await kiosk.Keyboard.PressAsync("Enter");
    }

    private static async Task SetLimitAsync(ApiServer api, int monthlySheets)
    {
        using var admin = api.CreateClient();
        using var saved = await admin.PutAsJsonAsync("/api/print/member-limit", new { monthlySheets }, Cancellation);
        saved.EnsureSuccessStatusCode();
    }
}
