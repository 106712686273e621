using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Tests the upload page with non-PDF files and with a personal printer.</summary>
public sealed class AnyFileTests
{
    /// <summary>
    /// A script that samples the preview's colour at three points: 2 %, 10 % and 90 % of the way down.
    /// </summary>
    private const string SampleColoursScript = """
        canvas => [0.02, 0.1, 0.9].map(part => {
          const [red, green, blue] = canvas.getContext('2d').getImageData(canvas.width * 0.6, canvas.height * part, 1, 1).data;
          return red > 240 && blue > 240 ? 'white' : blue > green ? 'sky' : 'grass';
        }).join()
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RotatedPhotoAndSpreadsheet_ArePreviewedBeforeTheyGetAPin()
    {
        Prerequisites.Require(Prerequisite.Converter, Prerequisite.LibreOffice);
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        var proof = phone.Page.Locator(".is-proof canvas");
        await page.FillMemberDetailsAsync("Ivanov", "1015000");

        await page.ChooseFilesAsync(ReadSampleFile("photo.jpg"));
        Assert.Equal("white,sky,grass", await proof.EvaluateAsync<string>(SampleColoursScript));
        await Expect(page.Pins).ToHaveCountAsync(0);
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-photo");
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = "Fill page" }).ClickAsync();
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = "Fit to page" }).WaitForAsync();
        await phone.Page.WaitForFunctionAsync(
            $"() => [...document.querySelectorAll('.is-proof canvas')].some(canvas => ({SampleColoursScript})(canvas) === 'sky,sky,grass')"
        );
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = "Get PIN" }).ClickAsync();
        await Expect(page.Pins).ToHaveCountAsync(1);

        await page.ChooseFilesAsync(ReadSampleFile("table.xlsx"));
        await proof.WaitForAsync();
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-table");
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = "Get PIN" }).ClickAsync();
        await page.ExpectTextAsync("#selection-words", "2 files");

        await page.ChooseFilesAsync(("broken.jpg", [0xFF, 0xD8, 0xFF, 0]));
        await page.ExpectTextInNewestFileAsync(".problem", "This file is incomplete");
        using var staff = api.CreateClient();
        Assert.Equal(
            2,
            (int)(await staff.GetFromJsonAsync<JsonNode>("/api/print/desk/files", Cancellation))!["total"]!
        );
    }

    [Fact]
    public async Task Printer_AddedByUrl_ShowsThePinOnThePageAndOnALinkedPhone()
    {
        Prerequisites.Require(Prerequisite.Converter, Prerequisite.Cups);
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        phone.Page.Dialog += (_, dialog) => _ = dialog.AcceptAsync();
        await phone.Page.GetByText("Print from any app").ClickAsync();
        await phone.Page.Locator("#printer-create").ClickAsync();
        await page.ExpectTextAsync("#owner-problem", "first");
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await phone.Page.Locator("#printer-create").ClickAsync();
        await page.ExpectTextAsync("#printer-owner", "IVANOV");
        var address = await phone.Page.Locator("#printer-address").InnerTextAsync();
        var secret = (await phone.Page.Locator("#printer-code").GetAttributeAsync("src"))!.Split('/')[^2];
        await phone.Page.Locator("#printer").EvaluateAsync("panel => panel.scrollIntoView()");
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-printer");

        await PrintAsync("photo.jpg");
        await Expect(page.Pins).ToHaveCountAsync(1);
        var pin = await page.Pins.InnerTextAsync();
        await PrintAsync("make.sh");
        await page.ExpectTextAsync("#printer-refused", "files can be printed here");

        await phone.Page.Locator("#forget").ClickAsync();
        await Expect(phone.Page.Locator("#owner")).ToBeVisibleAsync();
        await Expect(page.Pins).ToHaveCountAsync(0);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, $"/print#printer={secret}").ToString());
        await Expect(page.Pins).ToHaveTextAsync(pin);
        await phone.Page.Locator("#printer-notify").ClickAsync();
        // The print page shows the PIN too, so the text alone does not prove that the next page has loaded.
        await phone.Page.WaitForURLAsync(url => new Uri(url).AbsolutePath == "/notifications");
        await page.ExpectTextAsync("main", $"PIN {pin}");

        await phone.Page.GoBackAsync();
        await phone.Page.Locator("#printer:not([hidden])").EvaluateAsync("panel => panel.open = true");
        await phone.Page.Locator("#printer-end").ClickAsync();
        await Expect(phone.Page.Locator("#printer-create")).ToBeVisibleAsync();

        Task PrintAsync(string sample) =>
            new Shell().RunAsync(
                $"ipptool -f tests/samples/{sample} -d filetype=application/octet-stream {address} print-job.test",
                Cancellation
            );
    }

    [Fact]
    public async Task PrinterLink_OnADeviceThatHasAPrinter_DoesNotReplaceIt()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        phone.Page.Dialog += (_, dialog) => _ = dialog.AcceptAsync();
        await CreatePrinterAsync(phone, page);
        var address = await phone.Page.Locator("#printer-address").InnerTextAsync();
        using var stranger = api.CreateClient(admin: false);
        var owner = new { surname = "Ivanov", number = "1015000" };
        using var created = await stranger.PostAsJsonAsync("/api/print/printers", owner, Cancellation);
        created.EnsureSuccessStatusCode();
        var secret = (await created.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["secret"];

        await phone.Page.GotoAsync(new Uri(api.BaseAddress, $"/print#printer={secret}").ToString());

        await page.ExpectTextAsync("#printer-problem", "already has a printer");
        await page.ExpectTextAsync("#printer-address", address);
    }

    [Fact]
    public async Task EmailAddress_WithAConfirmationCode_IsLinkedToOwnPrinterButNotToAnAttackers()
    {
        await using var smtp = await MailServer.StartAsync();
        await using var api = await PrintTestSetup.StartApiAsync(
            "--Mailbox:Host=127.0.0.1",
            "--Mailbox:Address=print@counter.test",
            "--Mailbox:Password=unused",
            "--Mailbox:AuthServId=mx.test",
            "--Mailbox:Trust=AboveReceived",
            "--Mailbox:Interval=01:00:00",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=a@counter.test"
        );
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await CreatePrinterAsync(phone, page);

        await phone.Page.GetByLabel("Your email address").FillAsync("Ivanov@example.org");
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = "Send code" }).ClickAsync();
        var code = ((string)(await smtp.WaitForNextMailAsync())["text"]!).Split("code: ")[1][..8];
        var field = phone.Page.GetByLabel("Enter the code sent to ivanov@example.org");
        await field.FillAsync("1");
        await field.PressAsync("Enter");
        await page.ExpectTextAsync("#mail-problem", "The code is wrong");
        await phone.Page.Locator("#printer-mail").EvaluateAsync("section => section.scrollIntoView()");
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-mail-code");
        await field.FillAsync(code);
        await field.PressAsync("Enter");

        await page.ExpectTextAsync("#printer-mail-help", "from ivanov@example.org to print@counter.test");
        await Expect(phone.Page.Locator("#mail-confirm")).ToBeHiddenAsync();
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-mail-bound");

        // An attacker creates a printer, requests a confirmation code for the victim's email address, and sends the
        // victim a link to that printer.
        using var stranger = api.CreateClient(admin: false);
        var owner = new { surname = "Ivanov", number = "1015000" };
        using var created = await stranger.PostAsJsonAsync("/api/print/printers", owner, Cancellation);
        created.EnsureSuccessStatusCode();
        var secret = (await created.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["secret"];
        var address = new { address = "ivanov@example.org" };
        using var requested = await stranger.PostAsJsonAsync(
            $"/api/print/printers/{secret}/mail/codes",
            address,
            Cancellation
        );
        requested.EnsureSuccessStatusCode();
        phone.Page.Dialog += (_, dialog) => _ = dialog.AcceptAsync();
        await phone.Page.Locator("#forget").ClickAsync();
        await Expect(phone.Page.Locator("#owner")).ToBeVisibleAsync();
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, $"/print#printer={secret}").ToString());

        await page.ExpectTextAsync("#printer-mail-help", "on the device where you created this printer");
        await Expect(phone.Page.Locator("#mail-confirm")).ToBeHiddenAsync();
        await Expect(phone.Page.Locator("#mail-request")).ToBeHiddenAsync();
    }

    private static async Task CreatePrinterAsync(Phone phone, PrintPage page)
    {
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await phone.Page.Locator("#printer summary").ClickAsync();
        await phone.Page.Locator("#printer-create").ClickAsync();
        await page.ExpectTextAsync("#printer-owner", "IVANOV");
    }

    private static (string Name, byte[] Content) ReadSampleFile(string name) =>
        (name, File.ReadAllBytes(Path.Combine(Repository.Root, "tests/samples", name)));
}
