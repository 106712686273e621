using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>A print does not come out, and the visitor asks for her sheets back.</summary>
public sealed class RefundTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task NothingCameOut_AnsweredByStaff_ShowsOnThePhoneThePanelAndTheReport()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await phone.Page.SetViewportSizeAsync(360, 900);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("thesis.pdf", PdfBuilder.WithPageCount(3)));
        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        using var printed = await terminal.SubmitPinAsync((await page.Pins.TextContentAsync())!, Cancellation);

        var report = phone.Page.GetByRole(AriaRole.Button, new() { Name = "Nothing came out" });
        await report.FocusAsync();
        await page.SaveScreenshotAsync("refund-offered");
        await phone.Page.Keyboard.PressAsync("Enter");
        await page.ExpectTextAsync(".prints", "You have asked for a refund.");
        await Expect(report).ToHaveCountAsync(0);
        await Expect(phone.Page.Locator(".file-prints")).ToBeFocusedAsync();
        await page.SaveScreenshotAsync("refund-requested");

        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console");
        await desk.ClickAsync("View requests");
        await Expect(desk.Row("IVANOV")).ToContainTextAsync("no fault reported");
        await desk.Row("IVANOV").Locator(".row-link").ClickAsync();
        await Expect(desk.MainContent.Locator(".panel")).ToContainTextAsync("thesis.pdf");
        await desk.Page.AssertAccessibleAndResponsiveAsync("refund-requests");
        await desk.ClickAsync("Decline");
        await page.ExpectTextAsync(".prints", "Staff have declined the refund.");
        await page.SaveScreenshotAsync("refund-declined");
        await desk.MainContent.Locator(".segments").GetByText("Answered").ClickAsync();
        await desk.Row("IVANOV").Locator(".row-link").ClickAsync();
        await desk.ClickAsync("Refund", desk.MainContent.Locator(".panel"));
        await desk.SubmitDialogAsync();
        await page.ExpectTextAsync(".prints", "Staff have refunded this print.");
        await page.SaveScreenshotAsync("refund-granted");

        await AddEarlierPrintsAsync(api);
        await desk.Page.GotoAsync("/console/print/members");
        await desk.ClickAsync("IVANOV");
        await Expect(desk.MainContent.Locator(".panel .rows")).ToContainTextAsync("Refunded");
        await desk.Page.AssertAccessibleAndResponsiveAsync("refund-member");

        await desk.ClickAsync("Statistics");
        await Expect(desk.MainContent.GetByRole(AriaRole.Img, new() { Name = "Sheets by month" })).ToBeVisibleAsync();
        await Expect(desk.Row("Total").Locator("td")).ToHaveTextAsync(["4", "63", "3"]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("refund-report", savesWholePage: true);
        var rows = PrintReport.ReadRows(await desk.DownloadAsync("Download Excel file"));
        Assert.Equal("Total|All print terminals|4|63|0|3", rows[^1]);
        await desk.Page.GotoAsync("/console/print/terminals/statistics?language=ru");
        await Expect(desk.MainContent).ToContainTextAsync("По месяцам и терминалам");
        await desk.Page.AssertAccessibleAndResponsiveAsync("refund-report-ru", savesWholePage: true);
    }

    private static async Task AddEarlierPrintsAsync(ApiServer api)
    {
        var ledger = api.Services.GetRequiredService<PrintLedger>();
        for (var months = 1; months <= 3; months++)
        {
            var at = TimeProvider.System.GetUtcNow().AddMonths(-months);
            await ledger.AddPrintedAsync(member: 1, "gone", at, 10 * months);
        }
    }
}
