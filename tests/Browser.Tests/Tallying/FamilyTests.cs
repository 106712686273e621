using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests bookings from an empty installation to the door.</summary>
public sealed class FamilyTests
{
    private const string Orders = """
        Order code,Ticket number,Name,Email,Buyer email
        ORD7,F-1,Jo Falk,jo@example.org,jo@example.org
        ORD7,F-2,Ali Dane,ali@example.org,jo@example.org
        ORD7,F-3,Sam Wirt,,jo@example.org
        ORD7,F-4,,,jo@example.org
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Family_WithOneScannedTicket_IsCheckedInTogetherOnlineAndOffline()
    {
        await using var api = await TestApi.StartAsync();
        using var campaign = await api.CreateCampaignAsync("concert");
        await using var organiser = await ConsoleBrowser.OpenAsync(
            api.BaseAddress,
            "/console/campaigns/concert/import"
        );
        await ImportAndBlockOneAsync(organiser);

        using var network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, api.BaseAddress.Port));
        var link = new UriBuilder(await campaign.AddReaderAsync("Door", Cancellation)) { Port = network.Endpoint.Port };
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await phone.Page.SetViewportSizeAsync(360, 740);
        var door = new ReaderPage(phone);
        await door.OpenAsync(link.Uri);
        await door.WaitUntilReadyForOfflineUseAsync();

        // The phone has not downloaded this booking yet.
        await AddBookingAsync(organiser);
        await door.ScanWithHandScannerAsync((await campaign.FindCertificateAsync("Lena Roos", Cancellation)).QrText);
        await phone.Page.Locator("#answer-booking:visible").PressAsync("Enter");
        await phone.Page.Locator("#booking-list button").PressAsync("Enter");
        await Expect(phone.Page.Locator("dialog[open]")).ToHaveCountAsync(0);

        network.RefuseConnections();
        await phone.Browser.SetOfflineAsync(true);
        await door.ExpectTextAsync("#link", "Offline");
        await door.ScanWithHandScannerAsync((await campaign.FindCertificateAsync("Jo Falk", Cancellation)).QrText);
        await door.ExpectTextAsync("#answer-booking", "Check in others of this booking (2)");
        await door.SaveScreenshotAsync("family-offer");
        await phone.Page.Locator("#answer-booking").ClickAsync();
        await door.ExpectTextAsync("#booking-list", "blocked");
        await door.SaveScreenshotAsync("family-sheet");
        await phone.Page.Locator("#booking-all").ClickAsync();
        await door.ExpectTextAsync("#pending", "3 scans to sync");

        network.RestoreTraffic();
        await phone.Browser.SetOfflineAsync(false);
        await door.ExpectTextAsync("#pending", "All scans sent");
        await Expect(organiser.Row().Filter(new() { HasText = "Present" })).ToHaveCountAsync(5);
        await ShowAtDeskAsync(organiser, new Uri(api.BaseAddress, "/console/desk/concert"));
    }

    private static async Task ImportAndBlockOneAsync(ConsoleBrowser organiser)
    {
        await organiser.ChooseFileAsync("orders.csv", Encoding.UTF8.GetBytes(Orders));
        await Expect(organiser.DetailValue("New")).ToHaveTextAsync("4");
        await organiser.ClickAsync("Import", organiser.MainContent.Locator("form"));
        await Expect(organiser.MainContent).ToContainTextAsync("The import is finished.");
        await organiser.ClickAsync("Attendees");
        await organiser.ClickAsync("Ali Dane");
        await Expect(organiser.DetailValue("In the same booking")).ToContainTextAsync("Sam Wirt");
        await organiser.Page.AssertAccessibleAndResponsiveAsync("family-attendees");
        await organiser.ClickMoreAsync("Block");
        await organiser.SubmitDialogAsync();
    }

    private static async Task AddBookingAsync(ConsoleBrowser organiser)
    {
        await organiser.ClickAsync("Add booking");
        await organiser.Field("Buyer’s name").FillAsync("Piet Vonk");
        await organiser.Field("Number of tickets").FillAsync("2");
        await organiser.Field("Name on ticket 2").FillAsync("Lena Roos");
        await organiser.Page.AssertAccessibleAndResponsiveAsync("family-form");
        await organiser.SubmitDialogAsync();
    }

    private static async Task ShowAtDeskAsync(ConsoleBrowser organiser, Uri desk)
    {
        await organiser.Page.SetViewportSizeAsync(360, 740);
        await organiser.Page.GotoAsync(desk.ToString());
        await organiser.Field("Name, email or ticket number").FillAsync("Jo Falk");
        await organiser.ClickAsync("Find attendee");
        await organiser.ClickAsync("Check in others of this booking (1)");
        await organiser.Field("Ali Dane").CheckAsync();
        await organiser.SubmitDialogAsync();
        await Expect(organiser.MainContent).ToContainTextAsync("Ali Dane · Ticket blocked");
        await organiser.Page.AssertAccessibleAndResponsiveAsync("family-desk");
    }
}
