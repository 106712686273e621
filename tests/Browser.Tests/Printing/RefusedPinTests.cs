using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>print-api's terminal shows no error for a refused PIN, so the visitor's page must say why.</summary>
public sealed class RefusedPinTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Pin_OverTheLimit_IsExplainedAndWorksAfterARelease()
    {
        await using var api = await PrintTestSetup.StartApiAsync("--Print:MonthlySheets", "10");
        await using var terminal = await ConnectTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        var pin = await page.UploadAsMemberAsync("essay.pdf", pages: 12);

        Assert.Equal(HttpStatusCode.Forbidden, await EnterPinAsync(terminal, pin));

        await page.ExpectTextAsync(
            ".job",
            "Hall · The terminal refused your PIN, because you had too few sheets left."
        );
        await page.ExpectTextAsync(".job", "Choose fewer pages or ask a member of staff");
        await page.ExpectTextAsync(".file .problem", "only 10 more sheets this month");
        await Expect(phone.Page.GetByText("Nothing came out")).ToBeHiddenAsync();
        await phone.Page.AssertAccessibleAndResponsiveAsync("pin-over-limit", savesWholePage: true);

        using var admin = api.CreateClient();
        var files = await admin.GetFromJsonAsync<JsonElement>("/api/print/desk/files", Cancellation);
        var id = files.GetProperty("items")[0].GetProperty("id").GetString();
        using var released = await admin.PutAsJsonAsync(
            $"/api/print/desk/files/{id}/release",
            new { released = 2 },
            Cancellation
        );
        released.EnsureSuccessStatusCode();

        await page.ExpectTextAsync(".job", "You can now enter your PIN again.");
        await page.ExpectTextAsync("#title", "Ready to print");
        await phone.Page.AssertAccessibleAndResponsiveAsync("pin-released", savesWholePage: true);
        Assert.Equal(HttpStatusCode.OK, await EnterPinAsync(terminal, pin));
        await Expect(phone.Page.Locator(".job")).Not.ToContainTextAsync("refused");

        await Expect(phone.Page.Locator(".prints li")).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task Pin_AfterGuestPrintingIsSwitchedOff_IsExplainedWithoutMentioningALimit()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await using var terminal = await ConnectTerminalAsync(api);
        await SetGuestPrintingAsync(api, isEnabled: true);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.ChooseFilesAsync(("form.pdf", PdfBuilder.WithPageCount(2)));
        var pin = (await page.Pins.TextContentAsync())!;

        await SetGuestPrintingAsync(api, isEnabled: false);
        await page.ExpectTextAsync(".file .problem", "Guest printing is switched off.");
        Assert.Equal(HttpStatusCode.Forbidden, await EnterPinAsync(terminal, pin));

        await page.ExpectTextAsync(".job", "refused your PIN, because guest printing was switched off.");
        await Expect(page.Pins).ToHaveCountAsync(0);
        await Expect(phone.Page.GetByText("a day").Filter(new() { Visible = true })).ToHaveCountAsync(0);
        await Expect(phone.Page.Locator(".file")).Not.ToContainTextAsync("today");
        await phone.Page.AssertAccessibleAndResponsiveAsync("pin-guests-off", savesWholePage: true);

        await SetGuestPrintingAsync(api, isEnabled: true);
        await page.ExpectTextAsync(".job", "You can now enter your PIN again.");
        await page.ExpectTextAsync("#known-owner", "Guest · 10 sheets a day");
    }

    [Fact]
    public async Task Pin_AfterTheMembersLastDay_IsExplainedWithThatDay()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await using var terminal = await ConnectTerminalAsync(api);
        using var admin = api.CreateClient();
        using var added = await admin.PostAsJsonAsync(
            "/api/print/members",
            new { surname = "Roux", unionNumber = "7" },
            Cancellation
        );
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api, "fr-FR");
        await page.FillMemberDetailsAsync("Roux", "7");
        await page.ChooseFilesAsync(("lettre.pdf", PdfBuilder.WithPageCount(2)));
        var pin = (await page.Pins.TextContentAsync())!;
        var member = new
        {
            surname = "Roux",
            unionNumber = "7",
            lastDay = "2020-06-30",
        };
        using var ended = await admin.PutAsJsonAsync(added.Headers.Location, member, Cancellation);
        ended.EnsureSuccessStatusCode();

        Assert.Equal(HttpStatusCode.Forbidden, await EnterPinAsync(terminal, pin));

        await page.ExpectTextAsync(".job", "La borne a refusé votre code PIN, car votre inscription avait pris fin.");
        await page.ExpectTextAsync(".file .problem", "30 juin 2020");
        await Expect(page.Pins).ToHaveCountAsync(0);
        await phone.Page.AssertAccessibleAndResponsiveAsync("pin-membership-ended-fr", savesWholePage: true);
        await page.ChooseFilesAsync(("autre.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextInNewestFileAsync(".problem", "Votre inscription a pris fin.");
    }

    [Fact]
    public async Task Pin_WithTooManySheetsForASingleSidedTerminal_IsExplainedUntilFewerAreChosen()
    {
        await using var api = await PrintTestSetup.StartApiAsync("--Print:MAX_PAGE_COUNT", "5");
        await using var terminal = await ConnectTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        var pin = await page.UploadAsMemberAsync("essay.pdf", pages: 4);
        await page.OpenOptionsAsync();
        await phone.Page.GetByLabel("Double-sided").CheckAsync();
        await page.ExpectTextAsync(".summary-text", "2 sheets");
        await phone.Page.Locator("[name=copies]").FillAsync("2");
        await page.ExpectTextAsync(".summary-text", "4 sheets");
        await terminal.SendAsync("""{"hello":{"ack":true,"progress":true}}""", Cancellation);
        await terminal.SendAsync("""{"printer":{"abilities":{"twoSided":false}}}""", Cancellation);
        var printers = api.Services.GetRequiredService<TerminalPrinterList>();
        await Poll.UntilAsync(
            async () => await printers.CountAsync(Cancellation) is { Terminals: 1, TwoSided: 0 },
            Cancellation
        );

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, await EnterPinAsync(terminal, pin));

        await page.ExpectTextAsync(".job", "because the file needed too many sheets.");
        await page.ExpectTextAsync(".job", "single-sided only, which uses more sheets. Choose fewer pages or copies");
        await phone.Page.Locator("[name=copies]").FillAsync("1");
        await page.ExpectTextAsync(".job", "You can now enter your PIN again.");
        Assert.Equal(HttpStatusCode.OK, await EnterPinAsync(terminal, pin));
    }

    private static async Task<WindowsTerminal> ConnectTerminalAsync(ApiServer api) =>
        await WindowsTerminal.ConnectAsync(
            api.BaseAddress,
            await PrintTestSetup.CreateMemberAndTerminalAsync(api),
            Cancellation
        );

    private static async Task<HttpStatusCode> EnterPinAsync(WindowsTerminal terminal, string pin)
    {
        using var response = await terminal.SubmitPinAsync(pin, Cancellation);
        return response.StatusCode;
    }

    private static async Task SetGuestPrintingAsync(ApiServer api, bool isEnabled)
    {
        using var admin = api.CreateClient();
        var settings = GuestSettings.Default with { IsEnabled = isEnabled };
        using var saved = await admin.PutAsJsonAsync("/api/print/guests", settings, Cancellation);
        saved.EnsureSuccessStatusCode();
    }
}
