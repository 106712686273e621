using System.Text.RegularExpressions;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Tests the messages that the print page shows when a quota or rate limit prevents printing.</summary>
public sealed partial class PrintLimitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task File_OverTheMonthlyQuota_ShowsTheRemainingSheets()
    {
        await using var api = await PrintTestSetup.StartApiAsync(
            "--Print:MonthlySheets",
            "5",
            "--Print:MemberFiles",
            "1",
            "--QR_TOKEN_PREFIX",
            "https://app.example/qr/"
        );
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(4)));
        await page.ExpectTextAsync("#selection-words", "4 sheets");
        await page.PrintAsync(
            (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!
        );
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.StartsWith("https://app.example/qr/", (string)job["qr_token"]!, StringComparison.Ordinal);
        await terminal.DownloadFilesAsync(job, Cancellation);
        await page.ExpectTextAsync(".job", "Hall");

        await phone.Page.GetByLabel("Print “essay.pdf”").CheckAsync();
        await page.PrintAsync((string)job["qr_token"]!);
        await page.ExpectTextAsync("#print-problem", "only 1 more sheet this month");
        await page.SaveScreenshotAsync("print-quota");

        await phone.Page.Locator("#print-close").ClickAsync();
        await page.ChooseFilesAsync(("second.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextInNewestFileAsync(".problem", "reached your file limit");
    }

    [Fact]
    public async Task Page_WhenRateLimitedForWrongPins_ShowsHowLongToWait()
    {
        await using var api = await PrintTestSetup.StartApiAsync(new ServerClock(), "--Print:PinMisses", "3");
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(4)));
        await page.ExpectTextAsync("#selection-words", "4 sheets");
        await GuessUntilRateLimitedAsync(api);

        // A neighbour's wrong PINs do not block an upload, even once the member's own files are no longer exempt.
        await page.ChooseFilesAsync(("letter.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextAsync("#selection-words", "2 files");
        await page.PrintAsync(
            (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!
        );
        await page.ExpectTextAsync("#print-problem", "Too many wrong PINs or codes from your network");
        // The page shows the wait in minutes or seconds, depending on how much of the rate-limit window remains.
        await Expect(phone.Page.Locator("#print-problem")).ToContainTextAsync(WaitTimePattern());
        await page.SaveScreenshotAsync("print-too-many");
    }

    [GeneratedRegex(@"in [0-9]+ minutes?,|in [0-9]+ seconds?[.]", RegexOptions.None, 1_000)]
    private static partial Regex WaitTimePattern();

    /// <summary>Uses up the network's wrong PINs, and then those that exempt this member's own files.</summary>
    private static async Task GuessUntilRateLimitedAsync(ApiServer api)
    {
        using var client = api.CreateClient(admin: false);
        var status = HttpStatusCode.NotFound;
        for (var guess = 0; guess < 10; guess++)
        {
            using var response = await client.GetAsync("/print/file/NONE00?surname=Ivanov", Cancellation);
            status = response.StatusCode;
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, status);
    }
}
