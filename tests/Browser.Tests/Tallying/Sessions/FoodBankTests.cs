using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests a food bank that allows one visit a week, starting from an empty installation.</summary>
public sealed class FoodBankTests
{
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Card_UsedThisWeek_IsRefusedTheNextDayAndAdmittedTheNextWeek()
    {
        // It is about noon in this time zone, so the day does not change during the test.
        var timeZone = string.Create(CultureInfo.InvariantCulture, $"Etc/GMT{_now.Hour - 12:+0;-0;''}");
        await using var api = await TestApi.StartAsync($"--Public:TimeZone={timeZone}");
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console");
        await CreateFoodBankAsync(desk);

        await desk.Page.GotoAsync("/console/desk/food-bank");
        await desk.ClickAsync("Add member");
        await desk.Dialog.GetByLabel("Name").FillAsync("Ada Lovelace");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Check in");
        await desk.ClickAsync("Check out");
        await Expect(desk.StatusNotice).ToContainTextAsync("Checked out");
        await desk.ClickAsync("Check in");
        await Expect(desk.Dialog).ToContainTextAsync($"Last visit: {_now.DayOfWeek}");
        await Expect(desk.Dialog).ToContainTextAsync(FormatNextWeek());
        await desk.Page.AssertAccessibleAndResponsiveAsync("food-bank-desk");

        using var bank = new CampaignClient(api.CreateClient(), "food-bank");
        var card = await bank.FindCertificateAsync("Ada Lovelace", Cancellation);
        await ScanOfflineAsync(await bank.AddReaderAsync("Counter", Cancellation), card.QrText);
    }

    private string FormatNextWeek() => _now.AddDays(7).ToString("d MMMM", CultureInfo.InvariantCulture);

    private async Task CreateFoodBankAsync(ConsoleBrowser desk)
    {
        await desk.CreateEventAsync("Food bank");
        await desk.OpenTabAsync("Settings", "Entry rules");
        await desk.ClickAsync("New ticket type");
        await desk.Dialog.GetByLabel("Name", new() { Exact = true }).FillAsync("Household card");
        await desk.Field("How often").SelectOptionAsync("Once a week");
        await desk.Field("The week starts on").SelectOptionAsync(_now.DayOfWeek.ToString());
        await desk.Field("This is a card or season pass").CheckAsync();
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync($"once a week. The week starts on {_now.DayOfWeek}.");
    }

    private async Task ScanOfflineAsync(Uri address, string card)
    {
        using var network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, address.Port));
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var door = new ReaderPage(phone);
        await door.OpenAsync(new UriBuilder(address) { Port = network.Endpoint.Port }.Uri);
        await door.WaitUntilReadyForOfflineUseAsync();
        network.RefuseConnections();
        await phone.Browser.SetOfflineAsync(true);
        await door.ExpectTextAsync("#link", "Offline");

        await AdvanceClocksAsync(phone, days: 1);
        await door.ScanWithHandScannerAsync(card);
        await door.ExpectTextAsync("#answer", "Already visited this week");
        await door.ExpectTextAsync("#answer-reason", "Already checked in yesterday");
        await door.ExpectTextAsync("#answer-reason", FormatNextWeek());
        await door.SaveScreenshotAsync("food-bank-refused");
        await door.DismissResultAsync();

        await AdvanceClocksAsync(phone, days: 6);
        await door.ScanWithHandScannerAsync(card);
        await door.ExpectTextAsync("#answer", "Checked in on this device");
    }

    private static async Task AdvanceClocksAsync(Phone phone, int days) =>
        await phone.Page.EvaluateAsync(
            """
            days => [Date, performance].forEach(clock => {
              const now = clock.now.bind(clock);
              clock.now = () => now() + days * 86400000;
            })
            """,
            days
        );
}
