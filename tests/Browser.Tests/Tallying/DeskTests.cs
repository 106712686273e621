using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests the reader page's search, recent scans and walk-in form.</summary>
public sealed class DeskTests : IAsyncLifetime
{
    private static readonly (int Width, int Height)[] s_screenSizes = [(320, 568), (740, 360), (360, 740)];

    private readonly string _slug = TestApi.NewCampaignSlug();
    private CampaignClient _campaign = null!;
    private HttpClient _staff = null!;
    private Phone _phone = null!;
    private ReaderPage _desk = null!;

    public DeskTests() => Phone.RequireChromium();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IPage Page => _phone.Page;

    public async ValueTask InitializeAsync()
    {
        var api = await SharedServer.GetAsync();
        _campaign = await api.CreateCampaignAsync(_slug);
        _staff = api.CreateClient();
        _phone = await Phone.CreateAsync();
        _desk = new ReaderPage(_phone);
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        _staff.Dispose();
        return _phone.DisposeAsync();
    }

    [Fact]
    public async Task Sessions_Offline_AreNamedAndTakeTheWalkIn()
    {
        var start = DateTimeOffset.FromUnixTimeSeconds(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());
        var path = $"/api/campaigns/{_slug}";
        await PostAsync(
            $"{path}/sessions",
            new
            {
                start,
                end = start.AddHours(2),
                places = 12,
                repeat = "FREQ=WEEKLY;COUNT=2",
            }
        );
        var sessions = (await _staff.GetFromJsonAsync<JsonNode>($"{path}/sessions", Cancellation))!["items"]!;
        var body = new { data = new { name = "Anna Costa" }, sessionId = sessions[1]!["id"] };
        using var issued = await _staff.PutAsJsonAsync($"{path}/certificates/{Guid.NewGuid()}", body, Cancellation);
        var ticket = await _campaign.FindCertificateAsync("Anna", Cancellation);
        await _phone.OpenAsync("en-GB", cameras: 0);
        await _desk.OpenAsync(await AddDeskReaderAsync());
        await _desk.WaitUntilReadyForOfflineUseAsync();
        await _phone.Browser.SetOfflineAsync(true);
        await _desk.ExpectTextAsync("#link", "Offline");

        await _desk.ScanAndExpectRefusalAsync(ticket.QrText, "For ", "session-early");
        await _desk.SearchAsync("Costa");
        await Expect(_desk.SearchResults).ToContainTextAsync("For ");
        await Page.Locator("#search-add-walk-in").ClickAsync();
        await _desk.ExpectTextAsync("#walk-in-session", "For ");
        await Page.Locator("#walk-in-surname").FillAsync("Roy");
        await _desk.SaveScreenshotAsync("session-walk-in");
        await Page.Locator("#walk-in-submit").ClickAsync();
        await _desk.ExpectResultAsync("admitted");
        await _desk.ExpectTextAsync("#pending", "to sync");
        await _phone.Browser.SetOfflineAsync(false);
        await _desk.ExpectTextAsync("#pending", "All scans sent");

        sessions = (await _staff.GetFromJsonAsync<JsonNode>($"{path}/sessions", Cancellation))!["items"]!;
        Assert.Equal([11, 11], sessions.AsArray().Select(session => (int)session!["free"]!));
    }

    [Fact]
    public async Task Desk_SearchUndoAndWalkIns_WorkOnlineAndOffline_UntilTheReaderIsVoided()
    {
        await SaveTicketTypeAsync("day", "Day pass", "#0a7580");
        await SaveTicketTypeAsync("vip", "VIP", "#8e2a9b");
        var lost = await AddAttendeeAsync("Anna Costa", "vip", "anna@example.org", "000417");
        await AddAttendeeAsync("Rui Costa", "day", "rui@example.org", "000418");
        await PostAsync($"/api/campaigns/{_slug}/certificates/{lost}/replace", new { });
        var reader = await AddDeskReaderAsync();
        await _phone.OpenAsync("en-GB", cameras: 0);
        await _desk.OpenAsync(reader);
        await _desk.WaitUntilReadyForOfflineUseAsync();

        await SearchAndCheckInAsync();
        await UndoLastScanAsync();

        await FillWalkInFormAsync();
        await Page.Locator("#walk-in-submit")
            .EvaluateAsync("button => { button.form.requestSubmit(); button.form.requestSubmit(); }");
        await CloseAcceptedResultAsync();
        await _desk.ExpectTextAsync("#pending", "All scans sent");
        await AddWalkInOfflineAsync();

        // Each search fails unless it finds exactly one ticket.
        var (online, _) = await _campaign.FindCertificateAsync("Beatriz", Cancellation);
        var (offline, _) = await _campaign.FindCertificateAsync("Daniel", Cancellation);
        var log = await _campaign.ReadEventsAsync(Cancellation);
        var admitted = log.Where(row => row.GetOutcome() == "first")
            .Select(row => row.GetProperty("certificateId").GetString())
            .ToList();
        Assert.Contains(online, admitted);
        Assert.Contains(offline, admitted);

        var voided = await PostAsync($"/api/campaigns/{_slug}/readers/{reader.Segments[^1]}/void", new { });
        Assert.Equal(2, voided.GetProperty("revokedWalkIns").GetInt32());
        await _desk.OpenAsync(reader);
        await _desk.SearchAsync("beatriz");
        await Expect(_desk.SearchResults).ToContainTextAsync(["Ticket revoked"]);
    }

    private async Task SearchAndCheckInAsync()
    {
        // Anna's lost ticket is not listed beside its replacement.
        foreach (var text in (string[])["anna", "Anna@Example.org", "417"])
        {
            await _desk.SearchAsync(text);
            if (text != "anna")
            {
                await Page.Locator("#search-online").ClickAsync();
            }

            await Expect(_desk.SearchResults).ToHaveCountAsync(1);
            await Expect(_desk.SearchResults).ToContainTextAsync("Anna Costa");
            await Expect(_desk.SearchResults).ToContainTextAsync("VIP");
            await Expect(_desk.SearchResults).ToContainTextAsync("Not arrived");
        }

        await _desk.SearchAsync("costa");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Check in, Anna Costa" }).ClickAsync();
        await CloseAcceptedResultAsync();
        await Expect(_desk.SearchResults).ToContainTextAsync(["Checked in at", "Not arrived"]);
        await CheckScreenAsync("desk-search");

        await Page.EvaluateAsync("() => history.back()");
        await Expect(Page.Locator("#open-search")).ToBeFocusedAsync();
    }

    private async Task UndoLastScanAsync()
    {
        await Expect(_desk.RecentScans).ToContainTextAsync(["Anna Costa"]);
        await _desk.ExpectTextAsync("#status", "1 present");
        await CheckScreenAsync("desk-scanning");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Undo, Anna Costa" }).ClickAsync();
        await Expect(_desk.RecentScans).ToContainTextAsync(["Scan undone"]);
        // The page hides the count once the API reports that there are no entries.
        await Expect(Page.Locator("#status")).Not.ToContainTextAsync("inside");
    }

    private async Task FillWalkInFormAsync()
    {
        await Page.Locator("#add-walk-in").ClickAsync();
        await Page.Locator("#walk-in-submit").ClickAsync();
        await _desk.ExpectTextAsync("#walk-in-name-error", "Enter a first name or a last name");
        await Page.Locator("#walk-in-first-name").FillAsync("Beatriz");
        await Page.Locator("#walk-in-surname").FillAsync("Costa");
        await Page.Locator("#walk-in-email").FillAsync("beatriz@example");
        await Page.Locator("#walk-in-submit").ClickAsync();
        await _desk.ExpectTextAsync("#walk-in-email-error", "Enter an address like");
        await Page.Locator("#walk-in-email").FillAsync("");
        await Page.GetByRole(AriaRole.Radio, new() { Name = "VIP" }).CheckAsync();
        await CheckScreenAsync("desk-walk-in");
    }

    private async Task AddWalkInOfflineAsync()
    {
        await _phone.Browser.SetOfflineAsync(true);
        await Page.Locator("#add-walk-in").ClickAsync();
        await Expect(Page.Locator("#walk-in-offline")).ToBeVisibleAsync();
        await Page.Locator("#walk-in-first-name").FillAsync("Daniel");
        await Page.Locator("#walk-in-submit").ClickAsync();
        await CloseAcceptedResultAsync();
        await _desk.ExpectTextAsync("#answer-notes", "The ticket will be issued at the next sync");

        await Page.Locator("#recent-toggle").ClickAsync();
        await Expect(_desk.RecentScans).ToContainTextAsync(["Daniel", "Beatriz Costa", "Anna Costa"]);
        await Expect(_desk.RecentScans).ToHaveCountAsync(3);
        await _desk.ExpectTextAsync("#status", "to sync");
        await CheckScreenAsync("desk-recent-offline");
        await Page.Keyboard.PressAsync("Escape");
        await Expect(_desk.RecentScans).ToHaveCountAsync(1);

        await _phone.Browser.SetOfflineAsync(false);
        await _desk.ExpectTextAsync("#pending", "All scans sent");
    }

    /// <summary>
    /// Waits for an accepted result and closes it. It may already have closed by itself, so this waits for its tone,
    /// which stays on the closed dialog. Removing the tone makes the next call wait for a new result.
    /// </summary>
    private async Task CloseAcceptedResultAsync()
    {
        var result = Page.Locator("#answer[data-tone=admitted]");
        await result.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await result.EvaluateAsync("dialog => { dialog.close(); delete dialog.dataset.tone; }");
    }

    private async Task CheckScreenAsync(string name)
    {
        await Page.AssertAccessibleAndResponsiveAsync(name);
        foreach (var (width, height) in s_screenSizes)
        {
            await Page.SetViewportSizeAsync(width, height);
            await _desk.SaveScreenshotAsync($"{name}-{width}x{height}");
            await Expect(Page.Locator(".drawer-footer:visible")).ToBeInViewportAsync(new() { Ratio = 0.95f });
        }
    }

    private async Task SaveTicketTypeAsync(string id, string name, string colour)
    {
        using var response = await _staff.PutAsJsonAsync(
            $"/api/campaigns/{_slug}/ticket-types/{id}",
            new { name, colour },
            Cancellation
        );
        response.EnsureSuccessStatusCode();
    }

    private async Task<string> AddAttendeeAsync(string name, string type, string email, string reference)
    {
        var body = new
        {
            data = new { name },
            metadata = new { email, reference },
            type,
        };
        var saved = await PostAsync($"/qrcode/{_slug}/save-certificate/", body);
        return saved.GetProperty("data").GetProperty("uuid").GetString()!;
    }

    private async Task<Uri> AddDeskReaderAsync()
    {
        var body = new
        {
            name = "Main entrance 1",
            enable_tallying = true,
            direction = "both",
            offline_roster = true,
            walk_ins = true,
        };
        var saved = await PostAsync($"/qrcode/{_slug}/save-reader/", body);
        return new Uri(saved.GetProperty("data").GetProperty("url").GetString()!);
    }

    private async Task<JsonElement> PostAsync(string route, object body)
    {
        using var response = await _staff.PostAsJsonAsync(route, body, Cancellation);
        response.EnsureSuccessStatusCode();
        return await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }
}
