using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Counts a holiday club of 52 children, of whom two never came and one was collected.</summary>
public sealed class FireDrillTests
{
    private const string Event = "/api/campaigns/club";
    private const string Note = "Only the mother may collect";
    private const string Collected = "Ada Bernard";
    private const string Lost = "Zoé Martin";

    private static readonly string[] s_neverCame = ["Hugo Dubois", "Inès Roux"];
    private static readonly string[] s_surnames = ["Bernard", "Dubois", "Martin", "Roux"];

    private static readonly string[] s_givenNames =
        "Ada Basile Chloé Diego Emma Farid Gaia Hugo Inès Jules Lina Noé Zoé".Split(' ');

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Leader_OfflineWithOneTapEach_FindsTheOneChildWhoIsUnaccountedFor()
    {
        await using var api = await TestApi.StartAsync();
        using var staff = api.CreateClient();
        var link = await SetUpClubAsync(staff);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await phone.Page.SetViewportSizeAsync(360, 740);
        var page = phone.Page;
        var reader = new ReaderPage(phone);
        await reader.OpenAsync(link);
        await reader.WaitUntilReadyForOfflineUseAsync();
        await reader.WaitForServiceWorkerAsync();
        await page.Context.SetOfflineAsync(true);
        await page.ReloadAsync();
        await CollectAsync(phone);

        await page.Locator("#zone-choice").ClickAsync();
        await page.Locator("#zone-dialog").GetByText("Assembly point").ClickAsync();
        await page.Locator("#roll-missing").ClickAsync();
        await reader.ExpectTextAsync("#roll-missing", "Missing (49)");
        await reader.ExpectTextAsync("#roll-away", "Not with the group (3)");
        await page.AssertAccessibleAndResponsiveAsync("drill-start");
        await page.SetViewportSizeAsync(360, 740);
        await CountByKeyboardAsync(phone);
        await CountBusAsync(phone, "1", count: 22);
        await CountBusAsync(phone, "2", count: 24);

        await page.Locator("#roll-detail").SelectOptionAsync("");
        await Expect(page.Locator("#roll-list .row")).ToContainTextAsync([Lost]);
        await Expect(page.Locator("#roll-list .row-status")).ToContainTextAsync(["Last seen:"]);
        await reader.ExpectTextAsync("#roll-missing", "Missing (1)");
        await phone.SaveScreenshotAsync("drill-missing");
        await page.Locator("#roll-away").ClickAsync();
        await Expect(page.Locator("#roll-list .row-name")).ToHaveTextAsync([Collected, .. s_neverCame]);
        await Expect(page.Locator("#roll-list .row-status"))
            .ToContainTextAsync(["Checked out:", "Not arrived", "Not arrived"]);
        await phone.SaveScreenshotAsync("drill-away");

        await page.Context.SetOfflineAsync(false);
        await page.ReloadAsync();
        await Expect(page.Locator("#pending")).ToHaveTextAsync("All scans sent");
        await ExpectConsoleAsync(api);
    }

    private static async Task CollectAsync(Phone phone)
    {
        var page = phone.Page;
        await page.Locator("#open-roll").ClickAsync();
        await page.Locator("#roll-present").ClickAsync();
        await page.GetByLabel($"Check out, {Collected}").ClickAsync();
        await Expect(page.Locator("#answer-ticket-note")).ToHaveTextAsync(Note);
        await phone.SaveScreenshotAsync("drill-note");
        await page.GetByText("Confirm and check out").ClickAsync();
        await Expect(page.Locator("#answer")).ToBeHiddenAsync();
        await Expect(page.Locator("#roll-present")).ToHaveTextAsync("Present (49)");
    }

    private static async Task CountByKeyboardAsync(Phone phone)
    {
        var page = phone.Page;
        await page.Locator("#roll-detail").FocusAsync();
        foreach (var name in new[] { "Basile Bernard", "Chloé Bernard" })
        {
            await page.Keyboard.PressAsync("Tab");
            await page.Keyboard.PressAsync("Enter");
            await Expect(page.GetByLabel($"Undo, {name}")).ToBeFocusedAsync();
        }
    }

    private static async Task CountBusAsync(Phone phone, string bus, int count)
    {
        var page = phone.Page;
        var rows = page.Locator("#roll-list .row");
        var seen = rows.Filter(new() { HasNotText = Lost });
        await page.Locator("#roll-detail").SelectOptionAsync($"""["Bus","{bus}"]""");
        await Expect(seen).ToHaveCountAsync(count);
        for (var index = 0; index < count; index++)
        {
            var row = seen.Nth(index);
            await row.ScrollIntoViewIfNeededAsync();
            var before = await row.BoundingBoxAsync();
            await row.ClickAsync();
            await Expect(row).ToHaveAttributeAsync("data-state", "ticked");
            var after = await row.BoundingBoxAsync();
            Assert.Equal(before!.Height, after!.Height, tolerance: 0.5);
            Assert.Equal(before.Y, after.Y, tolerance: 0.5);
            if (index == 1)
            {
                await phone.SaveScreenshotAsync($"drill-ticking-{bus}");
            }
        }

        await Expect(page.Locator("#answer")).ToBeHiddenAsync();
        await Expect(page.Locator("#roll-status")).ToContainTextAsync("Missing from the whole list");
    }

    private static async Task ExpectConsoleAsync(ApiServer api)
    {
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress);
        await desk.Page.GotoAsync("/console/campaigns/club");
        await Expect(desk.MainContent).ToContainTextAsync("Last counted: Assembly point 48, Club 1");
        await desk.Page.AssertAccessibleAndResponsiveAsync("drill-live", savesWholePage: true);
        await desk.Page.GotoAsync("/console/campaigns/club/roll?zone=assembly-point");
        await Expect(desk.Row().First).ToContainTextAsync(Lost);
        await Expect(desk.Row().First).ToContainTextAsync("Last seen: Club");
        await desk.Page.AssertAccessibleAndResponsiveAsync("drill-console");
    }

    /// <returns>The link of the leader's scanner.</returns>
    private static async Task<Uri> SetUpClubAsync(HttpClient staff)
    {
        await SendAsync(
            HttpMethod.Put,
            Event,
            new
            {
                name = "Holiday club",
                sharesMetadata = true,
                readableMetadata = new[] { "Bus" },
            }
        );
        await SendAsync(HttpMethod.Post, $"{Event}/presets/head-counts?stops=Club&stops=Assembly%20point", new { });
        var names = s_surnames.SelectMany(surname => s_givenNames.Select(given => $"{given} {surname}"));
        foreach (var (index, name) in names.Index())
        {
            var ticket = $"{Event}/certificates/{Guid.NewGuid()}";
            var metadata = new Dictionary<string, string> { ["Bus"] = $"{1 + (index % 2)}" };
            var note = name == Collected ? Note : null;
            await SendAsync(
                HttpMethod.Put,
                ticket,
                new
                {
                    data = new { name },
                    metadata,
                    note,
                }
            );
            if (!s_neverCame.Contains(name))
            {
                await SendAsync(HttpMethod.Post, $"{ticket}/check-in", new { });
            }
        }

        string[] zones = ["main", "assembly-point"];
        var scanner = new
        {
            name = "Leader",
            direction = "both",
            zones,
        };
        return new Uri((string)(await SendAsync(HttpMethod.Post, $"{Event}/readers", scanner))["url"]!);

        async Task<JsonNode> SendAsync(HttpMethod method, string path, object body)
        {
            using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
            using var response = await staff.SendAsync(request, Cancellation);
            var text = await response.Content.ReadAsStringAsync(Cancellation);
            Assert.True(response.IsSuccessStatusCode, text);
            return JsonNode.Parse(text)!;
        }
    }
}
