using Actors.Browser.Tests.Printing;
using Actors.Browser.Tests.Tallying;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

/// <summary>Follows the tutorial's first steps. With <c>ACTORS_PICTURES</c>, it saves the pictures of the guides.</summary>
public sealed class FirstVisitTests
{
    private const string AttendeeName = "Amara Okafor";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("en")]
    [InlineData("fr")]
    public async Task Newcomer_WithTheFirstLink_TriesTheSamplesAndRemovesThem(string language)
    {
        var words = Languages.Find(language)!;
        await using var api = await ApiProcess.StartWithoutTokenAsync(Cancellation);
        var linkFile = Path.Combine(api.DataPath, "admin-link");
        await Poll.UntilAsync(() => File.Exists(linkFile), Cancellation);
        var link = (await File.ReadAllTextAsync(linkFile, Cancellation)).Trim();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, link, token: null, language);
        await desk.Page.Locator("[name=name]").FillAsync("Claire Bernard");
        await desk.Page.Locator("[name=email]").FillAsync("claire@example.org");
        await desk.Page.Locator("[name=password]").FillAsync("lantern orchard quietly 47");
        await desk.Page.Locator("[name=password]").PressAsync("Enter");
        await Expect(desk.MainContent.Locator(".setup")).ToBeVisibleAsync();
        await SavePictureAsync(desk.Page, "home", language);

        await desk.ClickAsync(words.L("Add sample data"));
        await Expect(desk.MainContent.Locator(".samples li")).ToHaveCountAsync(5);
        await desk.Page.AssertAccessibleAndResponsiveAsync($"samples-{language}");
        await desk.ClickAsync(words.L("Watch the event"));
        var inside = desk.MainContent.Locator($".stats dt:has-text('{words.L("Present now")}') + dd");
        await Expect(inside).ToContainTextAsync("2");
        await Expect(inside).Not.ToHaveTextAsync(await inside.InnerTextAsync(), new() { UseInnerText = true });

        var links = desk.MainContent.Locator(".sample a");
        var scannerUrl = new Uri((await links.Nth(0).GetAttributeAsync("href"))!);
        var qrText = await ReadTicketAsync((await links.Nth(1).GetAttributeAsync("href"))!, language);
        await ScanAsync(scannerUrl, qrText, language);
        await SavePictureAsync(desk.Page, "live", language);
        await desk.ClickAsync(words.L("Attendees"));
        await Expect(desk.Row().First).ToBeVisibleAsync();
        await SavePictureAsync(desk.Page, "attendees", language);
        await desk.ClickAsync(words.L("Scanners"));
        await Expect(desk.Row(words.L("Your scanner"))).ToBeVisibleAsync();
        await SavePictureAsync(desk.Page, "scanners", language);
        var size = desk.Page.ViewportSize!;
        await desk.Page.SetViewportSizeAsync(360, 740);
        await SavePictureAsync(desk.Page, "console-narrow", language);

        await desk.ClickAsync(words.L("Show all samples"));
        await desk.Page.SetViewportSizeAsync(size.Width, size.Height);
        await TryOtherModulesAsync(desk, words);

        await desk.ClickAsync(words.L("Remove sample data"));
        await desk
            .Page.GetByRole(AriaRole.Dialog)
            .GetByRole(AriaRole.Button, new() { Name = words.L("Remove sample data") })
            .ClickAsync();
        await Expect(desk.MainContent.GetByText(words.L("Add sample data"))).ToBeVisibleAsync();
    }

    /// <summary>Follows the links of the home page to a sample of each other module, and returns to it.</summary>
    private static async Task TryOtherModulesAsync(ConsoleBrowser desk, Language words)
    {
        var home = desk.Page.Url;
        var upload = await FindLinkAsync(words.L("Upload a file"));
        var terminal = await FindLinkAsync(words.L("Open the terminal"));
        var meetings = await FindLinkAsync(words.L("View past meetings"));
        var delivery = await FindLinkAsync(words.L("View the delivery"));
        var overview = await FindLinkAsync(words.L("View the figures"));

        await PrintAsync(upload, terminal, words.Code);

        await desk.Page.GotoAsync(meetings);
        await Expect(desk.Row("Paul Girard")).ToContainTextAsync(words.P("meeting outcome", "Host did not come"));
        await SavePictureAsync(desk.Page, "meeting-outcomes", words.Code);

        await desk.Page.GotoAsync(delivery);
        await Expect(desk.Row(words.L("Sample device"))).ToBeVisibleAsync();
        await SavePictureAsync(desk.Page, "notification-delivery", words.Code);

        await desk.Page.GotoAsync(overview);
        await Expect(desk.Row(words.L("North (sample)"))).ToBeVisibleAsync();
        await SavePictureAsync(desk.Page, "permit-overview", words.Code);
        await desk.Page.GotoAsync(home);

        async Task<string> FindLinkAsync(string name) =>
            await desk
                .MainContent.GetByRole(AriaRole.Link, new() { Name = name })
                .EvaluateAsync<string>("link => link.href");
    }

    private static async Task PrintAsync(string uploadUrl, string terminalUrl, string language)
    {
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(language, cameras: 0);
        await phone.Page.GotoAsync(uploadUrl);
        await Expect(phone.Page.Locator("#picker")).ToBeEnabledAsync();
        var page = new PrintPage(phone);
        await page.ChooseFilesAsync(("application.pdf", PdfBuilder.WithPageCount(2)));
        var pin = await page.Pins.InnerTextAsync();
        await SavePictureAsync(phone.Page, "print-pin", language);

        await phone.Page.SetViewportSizeAsync(1280, 800);
        await phone.Page.GotoAsync(terminalUrl);
        await Expect(phone.Page.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
        await phone.Page.Keyboard.TypeAsync($"{pin}\n");
        await Expect(phone.Page.Locator("#tray-sheets img")).ToHaveCountAsync(2);
        await SavePictureAsync(phone.Page, "print-terminal", language);
    }

    /// <summary>Opens a ticket on a phone, and returns the text of the QR code in its PDF.</summary>
    private static async Task<string> ReadTicketAsync(string url, string language)
    {
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(language, cameras: 0);
        await phone.Page.GotoAsync(url);
        await Expect(phone.Page.GetByText(AttendeeName)).ToBeVisibleAsync();
        await SavePictureAsync(phone.Page, "ticket", language);
        var pdfUrl = await phone.Page.Locator("a[href*='ticket.pdf']").GetAttributeAsync("href");
        var response = await phone.Page.APIRequest.GetAsync(new Uri(new Uri(url), pdfUrl).ToString());
        return Assert.Single(await new Printout(await response.BodyAsync()).ReadQrCodesAsync("sample-ticket"));
    }

    private static async Task ScanAsync(Uri scannerUrl, string qrText, string language)
    {
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(language, cameras: 0);
        var scanner = new ReaderPage(phone);
        await scanner.OpenAsync(scannerUrl);
        await scanner.WaitUntilReadyForOfflineUseAsync();
        await scanner.WaitUntilSynchronisedAsync();

        await scanner.ScanWithHandScannerAsync(qrText);
        await phone
            .Page.Locator("#answer[data-tone=admitted]")
            .WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await SavePictureAsync(phone.Page, "scanner-checked-in", language);
        await phone.Page.Keyboard.PressAsync("Escape");
        await Expect(scanner.ScanResult).Not.ToBeVisibleAsync();

        await scanner.ScanWithHandScannerAsync(qrText);
        await scanner.ExpectResultAsync("duplicate");
        await SavePictureAsync(phone.Page, "scanner-already-checked-in", language);
        await scanner.DismissResultAsync();
        await scanner.SearchAsync("Okafor");
        await Expect(scanner.SearchResults.Filter(new() { HasText = AttendeeName })).ToBeVisibleAsync();
        await SavePictureAsync(phone.Page, "scanner-search", language);
    }

    private static async Task SavePictureAsync(IPage page, string name, string language)
    {
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            var path = Path.Combine(folder, "guide", $"{name}.{language}.png");
            await page.ScreenshotAsync(new() { Path = path, Animations = ScreenshotAnimations.Disabled });
        }
    }
}
