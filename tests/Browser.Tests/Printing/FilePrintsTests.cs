using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Tests what the print page shows and offers when something goes wrong in the middle of a print.</summary>
public sealed class FilePrintsTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Print_JammedAndPrintedElsewhere_StaysListedWithItsSheetsAndItsOwnRefund()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var hall = await ConnectKioskAsync(api, token);
        await using var library = await ConnectKioskAsync(
            api,
            await PrintTestSetup.CreateTerminalAsync(api, "Library")
        );
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.UploadAsMemberAsync("essay.pdf", pages: 8);

        var jammed = await PrintAsync(page, hall);
        await ReportAsync(
            hall,
            new
            {
                id = jammed,
                state = "stopped",
                sheet = 3,
                of = 8,
                reason = "paper-jam",
            }
        );
        await page.ExpectTextAsync(".job", "The printer has a paper jam. Sheets counted so far: 3.");
        await phone.Page.AssertAccessibleAndResponsiveAsync("prints-paused", savesWholePage: true);
        await phone.Page.GetByLabel("Print “essay.pdf”").CheckAsync();
        var reprint = await PrintAsync(page, library);
        await ReportAsync(library, new { id = reprint, state = "done" });

        await page.ExpectTextAsync(".job", "Library · Your printout is ready");
        var first = phone.Page.Locator(".prints li", new() { HasText = "Hall" });
        var second = phone.Page.Locator(".prints li.is-current", new() { HasText = "Library" });
        await Expect(first).ToContainTextAsync("was sent again. 3 sheets came out. 5 sheets were not counted.");
        await Expect(first).ToContainTextAsync("paper jam");
        await Expect(phone.Page.Locator(".prints .cancel:visible")).ToHaveCountAsync(0);
        await first.GetByText("Nothing came out").ClickAsync();
        await Expect(first).ToContainTextAsync("You have asked for a refund.");
        await Expect(second.GetByText("Nothing came out")).ToBeVisibleAsync();
        await phone.Page.AssertAccessibleAndResponsiveAsync("prints-two", savesWholePage: true);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, "/print?language=fr").ToString());
        await Expect(first).ToContainTextAsync("3 feuilles sont sorties.");
        await phone.Page.AssertAccessibleAndResponsiveAsync("prints-two-fr", savesWholePage: true);
    }

    [Fact]
    public async Task Print_AtAKioskThatDies_IsCountedAsLastSeenAndCanBeCancelled()
    {
        await using var api = await PrintTestSetup.StartApiAsync("--Print:MonthlySheets", "20");
        await using var hall = await ConnectKioskAsync(api, await PrintTestSetup.CreateMemberAndTerminalAsync(api));
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.UploadAsMemberAsync("essay.pdf", pages: 12);
        var id = await PrintAsync(page, hall);
        await ReportAsync(
            hall,
            new
            {
                id,
                state = "printing",
                sheet = 3,
                of = 12,
            }
        );
        await page.ExpectTextAsync(".job", "Printing sheet 3 of 12");
        var cancel = phone.Page.GetByRole(AriaRole.Button, new() { Name = "Cancel printing" });
        await Expect(cancel).ToHaveCountAsync(0);

        hall.Abort();

        await page.ExpectTextAsync(".job", "went offline while printing. Sheets counted so far: 3.");
        await page.ExpectTextAsync(".expiry", "Sheets left this month: 17");
        await cancel.PressAsync("Enter");
        await page.ExpectTextAsync(".job", "cancelled. 3 sheets came out. 9 sheets were not counted.");
        await Expect(phone.Page.Locator(".file-prints")).ToBeFocusedAsync();
        await page.ExpectTextAsync("#title", "Ready to print");
    }

    [Fact]
    public async Task Files_SecondDeletedWhileTheFirstPrints_LeaveTheFirstPrintAndItsSheets()
    {
        await using var api = await PrintTestSetup.StartApiAsync("--Print:MonthlySheets", "20");
        await using var hall = await ConnectKioskAsync(api, await PrintTestSetup.CreateMemberAndTerminalAsync(api));
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.UploadAsMemberAsync("second.pdf", pages: 5);
        await page.ChooseFilesAsync(("first.pdf", PdfBuilder.WithPageCount(3)));
        await page.ExpectTextAsync("#selection-words", "8 sheets");
        var id = await PrintAsync(page, hall);
        await ReportAsync(
            hall,
            new
            {
                id,
                state = "printing",
                sheet = 1,
                of = 8,
            }
        );
        await page.ExpectTextInNewestFileAsync(".job", "Printing sheet 1 of 3");

        var question = "";
        phone.Page.Dialog += (_, dialog) =>
        {
            question = dialog.Message;
            _ = dialog.AcceptAsync();
        };
        var second = phone.Page.Locator(".file", new() { HasText = "second.pdf" });
        await Expect(second.Locator(".cancel")).ToBeVisibleAsync();
        await second.Locator("[name=remove]").ClickAsync();
        await Expect(second).ToHaveCountAsync(0);
        await ReportAsync(
            hall,
            new
            {
                id,
                state = "printing",
                sheet = 3,
                of = 8,
            }
        );
        await ReportAsync(
            hall,
            new
            {
                id,
                state = "failed",
                reason = "file-missing",
                printed = 3,
            }
        );

        Assert.Contains("Its unfinished print is cancelled.", question, StringComparison.Ordinal);
        await page.ExpectTextAsync(".job", "Hall · Your printout is ready");
        await page.ExpectTextAsync(".expiry", "Sheets left this month: 17");
    }

    private static async Task<WindowsTerminal> ConnectKioskAsync(ApiServer api, string token)
    {
        var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        await terminal.SendAsync("""{"hello":{"ack":true,"progress":true}}""", Cancellation);
        return terminal;
    }

    /// <summary>Prints the selected files, and returns the ID of the job once the kiosk has acknowledged it.</summary>
    private static async Task<string> PrintAsync(PrintPage page, WindowsTerminal kiosk)
    {
        await page.PrintAsync((string)(await kiosk.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!);
        var id = (string)(await kiosk.ReadUntilMessageWithAsync("files", Cancellation))["id"]!;
        await ReportAsync(kiosk, new { ack = id });
        return id;
    }

    private static Task ReportAsync(WindowsTerminal kiosk, object message) =>
        kiosk.SendAsync(JsonSerializer.Serialize(message), Cancellation);
}
