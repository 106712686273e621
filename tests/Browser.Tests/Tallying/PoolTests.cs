using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests a pool that sells 10-entry cards and season passes, starting from an empty installation.</summary>
public sealed class PoolTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Pool_WithThePresetsDefaults_CountsCardsAndRenewsSeasonPasses()
    {
        await using var smtp = await MailServer.StartAsync();
        await using var api = await TestApi.StartAsync(
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=desk@example.org"
        );
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console");
        await CreatePoolAsync(desk);
        using var pool = new CampaignClient(api.CreateClient(), "pool");
        var turnstile = await pool.AddReaderAsync("Turnstile", Cancellation);

        await desk.Page.GotoAsync("/console/desk/pool");
        await AddMemberAsync(desk, "Ada Lovelace", "ada@example.org", "10-entry card");
        var mail = (string)(await smtp.WaitForNextMailAsync())["text"]!;
        var card = await pool.FindCertificateAsync("Ada Lovelace", Cancellation);
        await UseTwoEntriesAndTopUpAsync(desk);

        await AddMemberAsync(desk, "Max Roy", "max@example.org", "Season pass");
        var season = await pool.FindCertificateAsync("Max Roy", Cancellation);
        for (var visit = 0; visit < 11; visit++)
        {
            Assert.Equal("first", await pool.ScanAsync(turnstile, season.Id, Cancellation));
        }

        var expiredCode = await pool.SetValidityEndAsync(
            season.Id,
            "Max Roy",
            TimeProvider.System.GetUtcNow().AddDays(-2),
            Cancellation
        );
        await desk.Page.GotoAsync($"/console/campaigns/pool/people/{season.Id}");
        await desk.ClickAsync("Renew");
        await desk.SubmitDialogAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("pool-attendee");

        await ScanOfflineAsync(await pool.AddReaderAsync("Door", Cancellation), card.QrText, expiredCode);

        var link = mail.Split('\n').First(line => line.Contains("/ticket/", StringComparison.Ordinal));
        await desk.Page.GotoAsync($"{link.Trim().Split('&')[0]}&language=en");
        await Expect(desk.MainContent).ToContainTextAsync("16 entries left");
        await desk.Page.AssertAccessibleAndResponsiveAsync("pool-ticket");
    }

    private static async Task CreatePoolAsync(ConsoleBrowser desk)
    {
        await desk.CreateEventAsync("Pool");
        await desk.OpenTabAsync("Settings", "Entry rules");
        await desk.MainContent.GetByText("Start from a preset").ClickAsync();
        await desk.ClickAsync("Preview", desk.MainContent.Locator(".presets .card", new() { HasText = "For a pool" }));
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Edit", desk.MainContent.Locator("section[aria-label='Season pass']"));
        await desk.Field("Number of months").FillAsync("6");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("any number of times. Valid for 6 months from issue.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("pool-rules");
    }

    private static async Task AddMemberAsync(ConsoleBrowser desk, string name, string email, string type)
    {
        await desk.ClickAsync("Add member");
        await desk.Dialog.GetByLabel("Name").FillAsync(name);
        await desk.Dialog.GetByLabel("Email").FillAsync(email);
        await desk.Dialog.GetByLabel("Ticket type").SelectOptionAsync(type);
        await desk.SubmitDialogAsync();
        await Expect(desk.StatusNotice).ToContainTextAsync("queued for sending");
    }

    private static async Task UseTwoEntriesAndTopUpAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Check in");
        await Expect(desk.MainContent).ToContainTextAsync("9 entries left");
        await desk.ClickAsync("Check in");
        await Expect(desk.Dialog).ToContainTextAsync("less than a minute ago");
        await desk.SubmitDialogAsync();

        await desk.ClickAsync("Top up");
        await desk.Field("Entries to add").FillAsync("100");
        await desk.SubmitDialogAsync();
        await desk.MainContent.GetByText("Top-ups and renewals").ClickAsync();
        await desk.ClickAsync("Take back");
        await Expect(desk.Dialog).ToContainTextAsync("Entries left afterwards: 8.");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Top up");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("18 entries left");
        await desk.Page.AssertAccessibleAndResponsiveAsync("pool-desk");
    }

    private static async Task ScanOfflineAsync(Uri address, string card, string renewedPass)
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

        // Leave the desk's check-ins more than a minute behind.
        await phone.Page.EvaluateAsync("() => { const now = Date.now; Date.now = () => now() + 120000; }");
        await door.ScanAsync(renewedPass, "admitted");
        await door.ScanAsync(card, "admitted");
        await door.ScanWithHandScannerAsync(card);
        await door.ExpectResultAsync("repeat");
        await door.SaveScreenshotAsync("pool-repeat");
        await phone.Page.Locator("#answer-repeat").ClickAsync();
        await door.ExpectTextAsync("#answer-reason", "Entry 4 of 20");
        await door.ExpectTextAsync("#pending", "3 scans to sync");

        network.RestoreTraffic();
        await phone.Browser.SetOfflineAsync(false);
        await door.ExpectTextAsync("#pending", "All scans sent");
    }
}
