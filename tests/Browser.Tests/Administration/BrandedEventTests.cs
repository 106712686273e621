using Actors.Browser.Tests.Printing;
using Actors.Browser.Tests.Tallying;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

/// <summary>Takes an empty installation to a branded event with emailed tickets and badges at check-in.</summary>
public sealed class BrandedEventTests
{
    private const string OrganisationName = "Ville de Montclair";
    private const string EventName = "Digital Forum";
    private const string AttendeeName = "Amara Okafor";
    private const string TerminalName = "Welcome desk";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Organiser_OnANewInstallation_SendsBrandedTicketsAndPrintsOneBadgeAtCheckIn()
    {
        await using var mailServer = await MailServer.StartAsync();
        await using var api = await ApiProcess.StartWithoutTokenAsync(Cancellation);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, token: null);
        var adminKey = await File.ReadAllTextAsync(Path.Combine(api.DataPath, "admin-token"), Cancellation);
        await desk.Field("API key").FillAsync(adminKey.Trim());
        await desk.ClickAsync("Sign in");
        await SetBrandAsync(desk);
        await SetMailServerAsync(desk, mailServer.Port);
        await using var terminal = await ConsoleBrowser.OpenAsync(api.BaseAddress, token: null);
        var badges = await PrintCapture.StartAsync(terminal.Page);
        await AddTerminalAsync(desk, terminal.Page);
        await CreateEventWithAttendeeAsync(desk);

        await desk.ClickAsync("Tickets");
        await desk.ClickAsync("Send tickets");
        await desk.SubmitDialogAsync();
        var mail = await mailServer.WaitForNextMailAsync();
        Assert.Equal("amara@example.org", (string?)mail["to"]![0]);
        Assert.Contains(OrganisationName, (string?)mail["html"], StringComparison.Ordinal);
        var qrText = await OpenTicketAsync(api.BaseAddress, (string)mail["text"]!);

        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var scanner = new ReaderPage(phone);
        await scanner.OpenAsync(await AddPairedScannerAsync(desk));
        await scanner.WaitUntilSynchronisedAsync();

        await scanner.ScanAsync(qrText, "admitted");
        await Expect(badges).ToHaveCountAsync(1);
        await Expect(terminal.Page.Locator("#now")).ToBeHiddenAsync();
        var ratio = await badges.EvaluateAsync<double>("badge => badge.width / badge.height");
        Assert.InRange(ratio, (90.0 / 65) - 0.03, (90.0 / 65) + 0.03);

        // After a crash, the dispatcher reads the recent scans again. It must not print their badges again.
        var connection = terminal.Page.Locator("#connection");
        await api.KillAsync();
        await Expect(connection).Not.ToHaveAttributeAsync("data-state", "connected");
        await api.RestartAsync(Cancellation);
        await Expect(connection).ToHaveAttributeAsync("data-state", "connected");
        await scanner.WaitUntilSynchronisedAsync();

        // Badges print in order, so a badge for the second scan would come before the reprint and be listed too.
        await scanner.ScanAsync(qrText, "duplicate");
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = $"Reprint badge, {AttendeeName}" }).ClickAsync();
        await scanner.ExpectTextAsync("#notices", "Badge sent to the printer.");
        await Expect(badges).ToHaveCountAsync(2);
        await desk.Page.GotoAsync("/console/print/terminals");
        await desk.ClickAsync("Jobs");
        await Expect(desk.Row()).ToHaveCountAsync(2);
    }

    private static async Task SetBrandAsync(ConsoleBrowser desk)
    {
        await desk.ClickMenuAsync("Settings");
        await desk.Field("Organisation name").FillAsync(OrganisationName);
        await desk.Field("Brand colour").FillAsync("#7a1f3d");
        var logo = await File.ReadAllBytesAsync(
            Repository.PathOf("tests/samples/expected/photo.png.png"),
            Cancellation
        );
        await desk.ChooseFileAsync("logo.png", logo);
        await Expect(desk.MainContent.GetByText("Remove logo")).ToBeVisibleAsync();
        await desk.ClickAsync("Save changes");
        await Expect(desk.MainContent.GetByText("Your changes are saved.")).ToBeVisibleAsync();
    }

    private static async Task SetMailServerAsync(ConsoleBrowser desk, int port)
    {
        await desk.Page.GotoAsync("/console/settings/email");
        await desk.Field("Server name").FillAsync("127.0.0.1");
        await desk.Field("Encryption").SelectOptionAsync(nameof(MailSecurity.None));
        await desk.Field("Port").FillAsync("1");
        await desk.Field("Sender").FillAsync("events@example.org");
        await desk.Field("Send the test to").FillAsync("ada@example.org");
        await desk.ClickAsync("Send a test email");
        var failure = desk.MainContent.GetByLabel("Check that it works").Locator(".note.bad");
        await Expect(failure).ToBeVisibleAsync();
        await desk.Field("Port").FillAsync($"{port}");
        await Expect(failure).ToHaveCountAsync(0);
        await desk.ClickAsync("Save changes");
        await Expect(desk.StatusNotice).ToContainTextAsync("Your changes are saved.");
    }

    private static async Task AddTerminalAsync(ConsoleBrowser desk, IPage terminal)
    {
        await terminal.GotoAsync("/terminal");
        var code = terminal.Locator("#pairing-code");
        await Expect(code).ToContainTextAsync("-");
        await desk.Page.GotoAsync("/console/print/terminals");
        await desk.ClickAsync("Add print terminal");
        await desk.Field("Pairing code").FillAsync(await code.InnerTextAsync());
        await desk.Field("Name").FillAsync(TerminalName);
        await desk.SubmitDialogAsync();
        await Expect(terminal.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
    }

    private static async Task CreateEventWithAttendeeAsync(ConsoleBrowser desk)
    {
        await desk.ClickMenuAsync("Events");
        await desk.CreateEventAsync(EventName);
        await desk.ChooseStepAsync("Import attendees");
        await desk.ChooseFileAsync(
            "attendees.csv",
            "First name,Last name,Email,Company\nAmara,Okafor,amara@example.org,Studio Nord\n"u8.ToArray()
        );
        await Expect(desk.DetailValue("New")).ToHaveTextAsync("1");
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));
        await Expect(desk.MainContent.GetByText("Import another file")).ToBeVisibleAsync();
    }

    /// <summary>Follows the link in a ticket email, and returns the text of the QR code in the ticket's PDF.</summary>
    private static async Task<string> OpenTicketAsync(Uri site, string mailText)
    {
        var link = mailText
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            .First(word => word.Contains("/ticket/", StringComparison.Ordinal));
        await using var attendee = await ConsoleBrowser.OpenAsync(site, link, token: null);
        await Expect(attendee.Page.Locator("h1")).ToHaveTextAsync(EventName);
        await Expect(attendee.Page.Locator(".organisation")).ToHaveTextAsync(OrganisationName);
        await Expect(attendee.Page.Locator(".organisation img")).ToBeVisibleAsync();
        await Expect(attendee.Page.GetByText(AttendeeName)).ToBeVisibleAsync();

        var pdfUrl = await attendee
            .Page.GetByRole(AriaRole.Link, new() { Name = "Save PDF" })
            .GetAttributeAsync("href");
        var response = await attendee.Page.APIRequest.GetAsync(pdfUrl!);
        return Assert.Single(await new Printout(await response.BodyAsync()).ReadQrCodesAsync("branded-ticket"));
    }

    /// <summary>Adds a scanner, pairs it with the print terminal, and returns its link.</summary>
    private static async Task<Uri> AddPairedScannerAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Scanners");
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync("Main door");
        await desk.SubmitDialogAsync();
        var link = new Uri(await desk.Dialog.Locator("code").InnerTextAsync());
        await desk.ClickAsync("Close");

        await desk.Row("Main door").Locator(".row-link").ClickAsync();
        await desk.ClickAsync("Badge printer");
        await desk.Field("Print terminal").SelectOptionAsync(TerminalName);
        await desk.SubmitDialogAsync();
        return link;
    }
}
