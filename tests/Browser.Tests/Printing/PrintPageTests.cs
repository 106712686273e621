using Actors.Api.Printing;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed class PrintPageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Gate")]
    public async Task File_UploadedAndPrintedWithATypedCode_ShowsProgressUntilPrinted()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api, cameras: 2);
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-empty");
        await page.FillMemberDetailsAsync("ivanov", "1015000");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(12)));
        await Expect(page.Pins).ToHaveCountAsync(1);
        Assert.Equal(6, (await page.Pins.InnerTextAsync()).Length);
        await page.ExpectTextAsync("#known-owner", "ivanov · 1015000");
        await page.ExpectTextAsync(".expiry", "Valid until");
        await page.ExpectTextAsync("h1", "Ready to print");
        await page.ExpectTextAsync("#next", "Enter your PIN on the screen");
        Assert.Matches(@"\d+ \w+ \d{4}, \d\d:\d\d", await phone.Page.Locator(".expiry").InnerTextAsync());
        await page.ExpectTextAsync("#selection-words", "12 sheets");

        await page.OpenOptionsAsync();
        await page.SetPageRangeAsync("5-1");
        await page.ExpectTextAsync(".file .problem", "such as 1-5, 8");
        await page.SetPageRangeAsync("1-4,2,13");
        await page.ExpectTextAsync(".file .problem", "only 12 pages");
        await page.SetPageRangeAsync("1-4, 2, 12");
        await phone.Page.GetByLabel("Double-sided").CheckAsync();
        await page.ExpectTextAsync("#selection-words", "3 sheets");
        await page.SaveScreenshotAsync("print-options");

        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        await terminal.SendAsync("""{"hello":{"ack":true,"progress":true}}""", Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        await page.PrintAsync("NOCODE");
        await page.ExpectTextAsync("#print-problem", "code is wrong or has expired");
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-dialog");
        await page.EnterTerminalCodeAsync($" {code[^6..^3].ToLowerInvariant()}-{code[^3..]}");
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Equal(
            """{"pages":"1-4,2,12","copies":1,"two_sided":true}""",
            job["files"]![0]!["options"]!.ToJsonString()
        );
        await page.ExpectTextAsync(".job", "Hall · Waiting to print");
        await page.SaveScreenshotAsync("print-queued");

        var id = (string)job["id"]!;
        await terminal.SendAsync(ToJson(new { ack = id }), Cancellation);
        await terminal.SendAsync(
            ToJson(
                new
                {
                    id,
                    state = "printing",
                    sheet = 2,
                    of = 3,
                }
            ),
            Cancellation
        );
        await page.ExpectTextAsync(".job", "Hall · Printing sheet 2 of 3");
        await terminal.SendAsync(
            ToJson(
                new
                {
                    id,
                    state = "stopped",
                    reason = "paper-out",
                }
            ),
            Cancellation
        );
        await page.ExpectTextAsync(".job", "Hall · Printing is paused. The printer is out of paper");
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-stopped");
        await terminal.SendAsync(ToJson(new { id, state = "done" }), Cancellation);
        await page.ExpectTextAsync(".job", "Hall · Your printout is ready");

        await phone.Page.ReloadAsync();
        await page.ExpectTextAsync(".job", "Hall · Your printout is ready");
        await page.ExpectTextAsync(".name", "essay.pdf");
    }

    [Fact]
    public async Task File_TwoSidedAtAOneSidedPrinter_WarnsFirstAndShowsTheRefundOfAnAbort()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(6)));
        await page.ExpectTextAsync("#selection-words", "6 sheets");
        await page.OpenOptionsAsync();
        await phone.Page.GetByLabel("Double-sided").CheckAsync();
        await page.ExpectTextAsync("#selection-words", "3 sheets");
        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        await terminal.SendAsync("""{"hello":{"ack":true,"progress":true}}""", Cancellation);
        await terminal.SendAsync("""{"printer":{"abilities":{"twoSided":false}}}""", Cancellation);
        var printers = api.Services.GetRequiredService<TerminalPrinterList>();
        await Poll.UntilAsync(
            async () => await printers.CountAsync(Cancellation) is { Terminals: 1, TwoSided: 0 },
            Cancellation
        );

        await page.PrintAsync(code[^6..]);

        await page.ExpectTextAsync("#selection-warning", "single-sided only");
        await page.ExpectTextAsync("#selection-words", "6 sheets");
        await Expect(phone.Page.GetByLabel("Double-sided")).ToBeHiddenAsync();
        await phone.Page.Locator("#print-now").ClickAsync();
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.False((bool)job["files"]![0]!["options"]!["two_sided"]!);
        var id = (string)job["id"]!;
        await terminal.SendAsync(ToJson(new { ack = id }), Cancellation);
        await terminal.SendAsync($$"""{"id":"{{id}}","state":"failed","reason":"aborted","printed":2}""", Cancellation);
        await page.ExpectTextAsync(".job", "2 sheets came out. 4 sheets were not counted.");
    }

    [Fact]
    public async Task File_ThatCannotBePrinted_ShowsHowToFixIt()
    {
        Prerequisites.Require(Prerequisite.Converter);
        await using var api = await PrintTestSetup.StartApiAsync("--Print:MAX_PAGE_COUNT", "5");

        // The page asks for the formats once, and the API waits only two seconds for the converter to list them.
        await api.Services.GetRequiredService<DocumentConverter>().SupportsAsync("jpeg", Cancellation);
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);

        await page.ChooseFilesAsync(("a.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextAsync("#owner-problem", "Enter your last name");
        await page.FillMemberDetailsAsync("Petrov", "1");
        await page.ExpectTextAsync("#owner-problem", "ask staff to register you");
        await page.ExpectTextAsync(".file .problem", "Waiting to upload");
        await page.RetryUploadAsync();
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await Expect(page.Pins).ToHaveCountAsync(1);
        await Expect(page.Pins.First).Not.ToBeEmptyAsync();

        await page.ChooseFilesAsync(("letter.pages", "PK"u8.ToArray()));
        await page.ExpectTextInNewestFileAsync(".problem", "Only PDF, JPEG, PNG");
        await page.ChooseFilesAsync(("locked.pdf", PdfBuilder.Encrypted()));
        await page.ExpectTextInNewestFileAsync(".problem", "The file is password-protected");
        await page.ChooseFilesAsync(("broken.pdf", "%PDF-1.4 no"u8.ToArray()));
        await page.ExpectTextInNewestFileAsync(".problem", "This PDF is damaged");
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-refused");
        await page.ChooseFilesAsync(("long.pdf", PdfBuilder.WithPageCount(12)));
        await page.ExpectTextInNewestFileAsync(".problem", "more than 5 sheets");
        await page.OpenOptionsAsync();
        await page.SetPageRangeAsync("1-3");
        await page.ExpectTextInNewestFileAsync("summary", "3 sheets");
    }

    [Fact]
    public async Task File_DeletedElsewhere_LosesItsPin()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api, cameras: 0);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextAsync(".expiry", "Valid until");
        using var other = api.CreateClient(admin: false);

        var file = $"/print/file/{await page.Pins.InnerTextAsync()}?surname=Ivanov&number=1015000";
        using var deleted = await other.DeleteAsync(file.ToUri(), Cancellation);

        deleted.EnsureSuccessStatusCode();
        await page.ExpectTextAsync(".file", "This file is no longer available.");
    }

    [Fact]
    public async Task Files_PrintedByScanningTheCode_CanBeCancelledAndDeleted()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        await terminal.SendAsync("""{"hello":{"ack":true,"progress":true}}""", Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        await using var phone = await Phone.CreateAsync();
        CameraVideo.Write(phone.VideoPath, new CameraScene(code, 3));
        var page = await PrintPage.OpenAsync(phone, api, "ru-RU", cameras: 1);
        phone.Page.Dialog += (_, dialog) => _ = dialog.AcceptAsync();
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(
            ("реферат.pdf", PdfBuilder.WithPageCount(14)),
            ("план.pdf", PdfBuilder.WithPageCount(1))
        );
        await page.ExpectTextAsync("#selection-words", "15 листов");
        await page.SaveScreenshotAsync("print-russian");

        await phone.Page.Locator(".file:last-child summary").ClickAsync();
        var pages = phone.Page.Locator(".file:last-child .thumbnail");
        await Expect(pages).ToHaveCountAsync(12);
        await Expect(pages.Last.Locator("canvas")).ToBeVisibleAsync();
        await pages.Nth(1).ClickAsync();
        await phone.Page.Locator(".file:last-child").GetByText("Следующие страницы").ClickAsync();
        await Expect(pages).ToHaveCountAsync(2);
        await pages.Last.ClickAsync();
        await page.ExpectTextAsync("#selection-words", "13 листов");
        await phone.Page.Locator(".file:last-child").GetByText("Предыдущие страницы").ClickAsync();
        await Expect(pages.Last.Locator("canvas")).ToBeVisibleAsync();
        await pages.First.ScrollIntoViewIfNeededAsync();
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-preview");

        await phone.Page.Locator("#print-now").ClickAsync();
        await page.SaveScreenshotAsync("print-scan");
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Equal(
            ["1", "1,3-13"],
            job["files"]!.AsArray().Select(file => (string)file!["options"]!["pages"]!).Order()
        );
        await page.ExpectTextAsync(".file:first-child .job", "Ожидает печати");
        await phone.Page.Locator(".file:first-child").GetByText("Отменить печать").ClickAsync();
        await page.ExpectTextAsync(".file:first-child .job", "Печать отменена");

        await phone.Page.Locator(".file:first-child").GetByText("Удалить").ClickAsync();
        await Expect(phone.Page.Locator(".file")).ToHaveCountAsync(1);
        await phone.Page.Locator("#forget").ClickAsync();
        await Expect(phone.Page.Locator("#owner")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator(".file")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Page_OpenedFromATerminalsQrCode_PrintsOnThatTerminalWithOneTap()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        await using var phone = await Phone.CreateAsync();
        await phone.BlockSiteDataAsync();
        var page = await PrintPage.OpenAsync(phone, api, "fr-FR", path: code);
        await page.ExpectTextAsync("#linked", "Borne sélectionnée\u00a0: Hall");
        Assert.NotEqual(
            code,
            (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!
        );
        await phone.Page.ReloadAsync();
        await Expect(phone.Page.Locator("#picker")).ToBeEnabledAsync();
        await page.ExpectTextAsync("#linked", "Hall");
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.DropFileAsync("mémoire.pdf", PdfBuilder.WithPageCount(2));
        await page.ExpectTextAsync("#selection-words", "2 feuilles");
        await Expect(phone.Page.Locator("#no-storage")).ToBeVisibleAsync();
        Assert.DoesNotContain(phone.BrowserLog, line => line.StartsWith("error:", StringComparison.Ordinal));
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-french");

        await phone.Page.Locator("#print-now").ClickAsync();
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Single(await terminal.DownloadFilesAsync(job, Cancellation));
        await Expect(phone.Page.Locator("#linked")).ToBeHiddenAsync();
        await page.ExpectTextAsync(".job", "Hall");

        // Set up the interception once and change only its status code. If it were replaced between the two cases, a
        // request could reach the real API in the gap.
        var refusal = 0;
        await phone.Page.RouteAsync("**/api/print/claims", route => route.FulfillAsync(new() { Status = refusal }));
        foreach (var status in (int[])[429, 503])
        {
            refusal = status;
            await phone.Page.RunAndWaitForResponseAsync(
                () => status == 429 ? phone.Page.GotoAsync(code) : phone.Page.ReloadAsync(),
                response => response.Status == status
            );
            await Expect(phone.Page.Locator("#page-problem")).ToBeVisibleAsync();
            await Expect(phone.Page).ToHaveURLAsync(code);
        }

        await phone.Page.UnrouteAsync("**/api/print/claims");
        await phone.Page.ReloadAsync();
        await page.ExpectTextAsync("#page-problem", "Scannez le code actuellement affiché");

        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.DropFileAsync("lettre.pdf", PdfBuilder.WithPageCount(1));
        await page.ExpectTextAsync("#selection-words", "1 feuille");
        using var typed = await terminal.SubmitPinAsync(await page.Pins.First.InnerTextAsync(), Cancellation);
        await page.ExpectTextInNewestFileAsync(".job", "Hall · Envoyé à l’imprimante");
    }

    private static string ToJson(object message) => JsonSerializer.Serialize(message);
}
