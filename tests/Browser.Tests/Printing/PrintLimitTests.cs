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

        await page.PrintAsync(
            (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!
        );
        await page.ExpectTextAsync("#print-problem", "Too many wrong PINs or codes from your network");
        // The page shows the wait in minutes or seconds, depending on how much of the rate-limit window remains.
        await Expect(phone.Page.Locator("#print-problem")).ToContainTextAsync(WaitTimePattern());
        await page.SaveScreenshotAsync("print-too-many");
        await phone.Page.Locator("#print-close").ClickAsync();

        // An upload is rate limited too, and the page offers to retry it.
        await GuessUntilRateLimitedAsync(api);
        await page.ChooseFilesAsync(("letter.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextInNewestFileAsync(".problem", "Too many wrong PINs or codes from your network");
        await page.ExpectTextInNewestFileAsync("> .commands", "Try again");
    }

    [GeneratedRegex(@"in [0-9]+ minutes?,|in [0-9]+ seconds?[.]", RegexOptions.None, 1_000)]
    private static partial Regex WaitTimePattern();

    /// <summary>Guesses PINs from the same IP address until the rate limit applies.</summary>
    private static async Task GuessUntilRateLimitedAsync(ApiServer api)
    {
        using var client = api.CreateClient(admin: false);
        HttpStatusCode status;
        do
        {
            using var response = await client.GetAsync("/print/file/NONE00", Cancellation);
            status = response.StatusCode;
        } while (status is HttpStatusCode.NotFound);
        Assert.Equal(HttpStatusCode.TooManyRequests, status);
    }
}
