using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>A library offers ten free sheets a day, and more after payment at the desk.</summary>
public sealed class PaidPrintingTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task GuestAndMember_OverTheDailyLimit_PrintOnceAfterARelease_AndAppearInTheReport()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        using var admin = api.CreateClient();
        using var saved = await admin.PutAsJsonAsync(
            "/api/print/guests",
            GuestSettings.Default with
            {
                IsEnabled = true,
            },
            Cancellation
        );
        saved.EnsureSuccessStatusCode();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/print/members");
        await desk.ClickAsync("Set general limit");
        await desk.Field("Sheets a day").FillAsync("10");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("10 a day");
        await Expect(desk.Row("IVANOV")).ToContainTextAsync("10 sheets left");
        await desk.Page.AssertAccessibleAndResponsiveAsync("paid-print-limit");

        await using var kiosk = await Phone.CreateAsync();
        await kiosk.OpenAsync("en-GB", cameras: 0);
        await kiosk.Page.SetViewportSizeAsync(1280, 800);
        var paper = await PrintCapture.StartAsync(kiosk.Page);
        await kiosk.Page.GotoAsync(new Uri(api.BaseAddress, $"/terminal#token={token}").ToString());
        await Expect(kiosk.Page.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
        var answer = kiosk.Page.Locator("#pin-answer");

        // A guest is sent to the desk by the upload page, and gets the PIN after paying.
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.ChooseFilesAsync(("form.pdf", PdfBuilder.WithPageCount(12)));
        await page.ExpectTextAsync(".file .problem", "ask a member of staff");
        await desk.ClickAsync("Files");
        await desk.MainContent.Locator(".segments").GetByText("Over the limit").ClickAsync();
        await ReleaseAsync(desk, "form.pdf", sheets: 2);
        await page.ExpectTextAsync(".file .phase", "Staff have released 2 extra sheets");
        await page.SaveScreenshotAsync("paid-print-phone");
        await EnterPinAsync(kiosk.Page, (await page.Pins.TextContentAsync())!);
        await Expect(paper).ToHaveCountAsync(12);
        await Expect(phone.Page.Locator(".job")).ToHaveAttributeAsync("data-state", "done");

        // A member is refused at the terminal.
        await phone.Page.Locator("#as-member").ClickAsync();
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("thesis.pdf", PdfBuilder.WithPageCount(14)));
        await page.ExpectTextInNewestFileAsync(".problem", "only 10 more sheets today");
        var pin = (await page.Pins.First.TextContentAsync())!;
        await EnterPinAsync(kiosk.Page, pin);
        await Expect(answer).ToContainTextAsync("only 10 more sheets today");
        await kiosk.SaveScreenshotAsync("paid-print-refused");
        await ReleaseAsync(desk, "thesis.pdf", sheets: 4);
        await EnterPinAsync(kiosk.Page, pin);
        await Expect(paper).ToHaveCountAsync(26);
        await Expect(phone.Page.Locator(".job").First).ToHaveAttributeAsync("data-state", "done");
        await EnterPinAsync(kiosk.Page, pin);
        await Expect(answer).ToContainTextAsync("no sheets left today");

        await desk.Page.GotoAsync("/console/print/terminals/statistics");
        await Expect(desk.DetailValue("Of which released")).ToHaveTextAsync("6");
        await desk.Page.AssertAccessibleAndResponsiveAsync("paid-print-statistics");
        var report = PrintReport.ReadRows(await desk.DownloadAsync("Download Excel file"), sheetNumber: 3);
        Assert.Matches(@"^From\|\d+ To\|\d+$", $"{report[0]} {report[1]}");
        Assert.Equal(
            [
                "Member|Prints|Sheets|Of which released|Of which refunded",
                "IVANOV …00|1|14|4|0",
                "Guests|1|12|2|0",
                "Total|2|26|6|0",
            ],
            report[^4..]
        );
        await desk.ClickAsync("Last month");
        await Expect(desk.MainContent).ToContainTextAsync("Nothing was printed in this period");

        await desk.Page.GotoAsync("/console/audit");
        await Expect(desk.Row("Released a print over the limit").First).ToContainTextAsync("4 sheets");
    }

    private static async Task ReleaseAsync(ConsoleBrowser desk, string file, int sheets)
    {
        await Expect(desk.Row(file)).ToContainTextAsync($"{sheets} sheets over");
        await desk.ClickAsync(file);
        await desk.ClickAsync("Release this print");
        await Expect(desk.Dialog).ToContainTextAsync($"Release {sheets} sheets");
        await desk.Page.AssertAccessibleAndResponsiveAsync($"paid-print-release-{sheets}");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row(file)).ToContainTextAsync($"{sheets} sheets released");
    }

    private static async Task EnterPinAsync(IPage kiosk, string pin)
    {
        await kiosk.Locator("#clear").ClickAsync();
        await kiosk.Keyboard.TypeAsync(pin);
        await kiosk.Keyboard.PressAsync("Enter");
    }
}
