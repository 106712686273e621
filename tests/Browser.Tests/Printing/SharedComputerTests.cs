using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Tests what the next person finds in a browser after a visitor has used the public pages.</summary>
public sealed class SharedComputerTests
{
    private const string ReadStorageScript = "() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }])";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Visitor_WhoLeaves_IsForgottenInEveryTab()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await OpenWithFakeClockAsync(phone, api);
        await UploadAsync(page);
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-shared-computer");
        var second = await OpenTabAsync(phone);
        await ExpectNoVisitorAsync(second);
        await second.Locator("#surname").FillAsync("Ivanov");

        await phone.Browser.Clock.FastForwardAsync("04:05");
        await page.ExpectTextAsync("#visit-warning", "Are you still there?");
        await phone.Browser.Clock.FastForwardAsync("01:00");

        await Expect(phone.Page.Locator("#forgotten")).ToBeVisibleAsync();
        await ExpectNoVisitorAsync(phone.Page);
        await ExpectNoVisitorAsync(second);
    }

    [Fact]
    public async Task Visitor_OnAnOwnDevice_IsRememberedUntilOneTabClearsTheDetails()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await OpenWithFakeClockAsync(phone, api);
        await UploadAsync(page);

        await phone.Page.GetByLabel("This is my own device").CheckAsync();
        await phone.Browser.Clock.FastForwardAsync("30:00");
        var second = await OpenTabAsync(phone);
        await Expect(second.Locator(".file .name")).ToHaveTextAsync("essay.pdf");
        await page.ExpectTextAsync("#known-owner", "Ivanov");

        second.Dialog += (_, dialog) => _ = dialog.AcceptAsync();
        await second.Locator("#forget").ClickAsync();

        await ExpectNoVisitorAsync(second);
        await ExpectNoVisitorAsync(phone.Page);
        await Expect(phone.Page.Locator("#own-device")).Not.ToBeCheckedAsync();
    }

    [Fact]
    public async Task Printer_ThatAnEarlierReleaseHasKept_ReturnsOnlyWithTheMembersDetails()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        using var client = api.CreateClient(admin: false);
        var secret = await CreatePrinterAsync(client);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await phone.Page.EvaluateAsync(
            """
            (secret) => {
              localStorage.setItem('actors.print.owner', '{"surname":"Ivanov","number":"1015000"}');
              localStorage.setItem('actors.print.printer', JSON.stringify(secret));
            }
            """,
            secret
        );

        await phone.Page.ReloadAsync();
        await ExpectNoVisitorAsync(phone.Page);
        await Expect(phone.Page.Locator("#printer-address")).ToBeEmptyAsync();
        await page.FillMemberDetailsAsync("IVANOV", "1015000");

        await page.ExpectTextAsync("#printer-owner", "IVANOV");
    }

    [Fact]
    public async Task Notifications_AfterTheComputerHasSlept_AreSignedOutAtTheFirstKey()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        using var client = api.CreateClient(admin: false);
        var tokens = $"/api/print/printers/{await CreatePrinterAsync(client)}/tokens";
        using var created = await client.PostAsync(tokens.ToUri(), content: null, Cancellation);
        var token = (await created.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["token"];
        await using var phone = await Phone.CreateAsync();
        await OpenWithFakeClockAsync(phone, api);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, $"/notifications#token={token}").ToString());
        await Expect(phone.Page.Locator("#list")).ToBeVisibleAsync();

        await phone.Browser.Clock.SetSystemTimeAsync(TimeProvider.System.GetUtcNow().AddMinutes(20).UtcDateTime);
        await phone.Page.Keyboard.PressAsync("Shift");

        await Expect(phone.Page.Locator("#problem")).ToContainTextAsync("open this page from your portal");
        var stored = await phone.Page.EvaluateAsync<string>(ReadStorageScript);
        Assert.DoesNotContain("usr_", stored, StringComparison.Ordinal);
    }

    private static async Task<PrintPage> OpenWithFakeClockAsync(Phone phone, ApiServer api)
    {
        await phone.OpenAsync("en-GB", cameras: 0);
        await phone.Browser.Clock.InstallAsync();
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, "/print").ToString());
        await Expect(phone.Page.Locator("#picker")).ToBeEnabledAsync();
        return new PrintPage(phone);
    }

    private static async Task<IPage> OpenTabAsync(Phone phone)
    {
        var tab = await phone.Browser.NewPageAsync();
        await tab.GotoAsync(phone.Page.Url);
        return tab;
    }

    private static async Task UploadAsync(PrintPage page)
    {
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextAsync(".expiry", "Valid until");
    }

    private static async Task<string> CreatePrinterAsync(HttpClient client)
    {
        var owner = new { surname = "Ivanov", number = "1015000" };
        using var created = await client.PostAsJsonAsync("/api/print/printers", owner, Cancellation);
        return (string)(await created.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["secret"]!;
    }

    private static async Task ExpectNoVisitorAsync(IPage tab)
    {
        await Expect(tab.Locator("#surname")).ToHaveValueAsync("");
        await Expect(tab.Locator("#owner")).ToBeVisibleAsync();
        await Expect(tab.Locator(".file")).ToHaveCountAsync(0);
        Assert.DoesNotMatch("Ivanov|\"1015000|essay", await tab.EvaluateAsync<string>(ReadStorageScript));
    }
}
