using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed class GuestPageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Guest_WithoutSurnameOrNumber_UploadsChoosesPagesAndPrints()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        using var admin = api.CreateClient();
        var settings = GuestSettings.Default with { IsEnabled = true };
        using var saved = await admin.PutAsJsonAsync("/api/print/guests", settings, Cancellation);
        saved.EnsureSuccessStatusCode();
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.ExpectTextAsync("#known-owner", "Guest · 10 sheets a day");
        await Expect(phone.Page.Locator("#owner")).ToBeHiddenAsync();

        await page.ChooseFilesAsync(("form.pdf", PdfBuilder.WithPageCount(12)));
        await page.ExpectTextAsync(".file .problem", "Guests can print 10 sheets a day.");
        await page.ExpectTextAsync("#limits", "and 10 sheets");
        await page.ExpectTextAsync("#title", "Print a document");
        await Expect(phone.Page.Locator(".pin-row:visible, #next:visible, #selection:visible")).ToHaveCountAsync(0);
        await page.OpenOptionsAsync();
        await page.SetPageRangeAsync("1 2");
        await page.ExpectTextAsync(".file .problem", "such as 1-5, 8");
        await page.SetPageRangeAsync("01–2");
        await page.ExpectTextAsync("#selection-words", "2 sheets");
        var copies = phone.Page.Locator("[name=copies]");
        await copies.FillAsync("");
        await page.ExpectTextAsync(".file .problem", "Enter a number of copies");
        await Expect(phone.Page.Locator("main")).Not.ToContainTextAsync("NaN");
        await copies.FillAsync("1");
        await copies.BlurAsync();

        await using var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        await page.PrintAsync(code);
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Equal("1-2", (string?)job["files"]![0]!["options"]!["pages"]);

        await phone.Page.Locator("#as-member").ClickAsync();
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("thesis.pdf", PdfBuilder.WithPageCount(12)));
        await page.ExpectTextAsync("#known-owner", "Ivanov · 1015000");

        await page.ChooseFilesAsync(("letter.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextInNewestFileAsync(".summary-text", "1 sheet");
        await page.OpenOptionsAsync();
        await Expect(copies.First).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("[name=pages]").First).ToBeHiddenAsync();
        await Expect(phone.Page.Locator("[name=two-sided]").First).ToBeHiddenAsync();
    }
}
