using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>A night shelter's guest, who has no address and a two-letter name, comes on seven nights.</summary>
public sealed class ReturningWalkInTests
{
    private const string Api = "/api/campaigns/shelter";
    private const string Pages = "/console/campaigns/shelter";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Guest_AdmittedFromHerSearchResult_IsOnePersonWithSevenNights()
    {
        var clock = new ServerClock();
        await using var api = await TestApi.StartAsync(clock);
        using var shelter = await api.CreateCampaignAsync("shelter");
        using var staff = api.CreateClient();
        var start = DateTimeOffset.FromUnixTimeSeconds(clock.GetUtcNow().ToUnixTimeSeconds());
        for (var night = 0; night < 7; night++)
        {
            await PostAsync(
                $"{Api}/sessions",
                new { start = start.AddDays(night), end = start.AddDays(night).AddHours(13) }
            );
        }

        var scanner = new
        {
            name = "Door",
            walkIns = true,
            nameSearch = "online",
        };
        var link = new Uri((string)(await PostAsync($"{Api}/readers", scanner))["url"]!);
        var reader = link.Segments[^1];
        var guest = Guid.NewGuid();
        await PostAsync(
            $"/pointage/walk-ins?uuid={reader}",
            new { walkIns = new[] { new { certificate = guest, firstName = "Jo" } } }
        );
        await PostAsync($"{Api}/certificates/{guest}/check-in", new { });
        for (var night = 2; night <= 5; night++)
        {
            clock.Advance(TimeSpan.FromDays(1));
            await PostAsync($"{Api}/desk/walk-ins/{guest}/renew", new { });
            await PostAsync($"{Api}/certificates/{guest}/check-in", new { });
        }

        clock.Advance(TimeSpan.FromDays(1));
        await CheckInAtDeskAsync(api.BaseAddress);
        clock.Advance(TimeSpan.FromDays(1));
        await PostAsync($"{Api}/certificates/{await AddRegularAsync()}/check-in", new { });
        await CheckInAtDoorAsync(link);

        await using var office = await ConsoleBrowser.OpenAsync(api.BaseAddress, $"{Pages}/reports");
        await Expect(office.MainContent.Locator("#visits .total td")).ToHaveTextAsync(["2", "8"]);
        await Expect(office.MainContent.Locator("#visits")).ToBeHiddenAsync();
        await office.Page.AssertAccessibleAndResponsiveAsync("shelter-reports", savesWholePage: true);
        await office.Page.GotoAsync($"{Pages}/register");
        await office.ClickAsync("Dates attended");
        await Expect(office.MainContent.Locator("#register td.total")).ToHaveTextAsync(["7", "1"]);
        await office.Page.AssertAccessibleAndResponsiveAsync("shelter-register");
        await office.Page.GotoAsync($"{Pages}/rules");
        await Expect(office.MainContent.GetByText("Start from a preset")).ToBeVisibleAsync();
        await Expect(office.MainContent.Locator(".presets")).ToBeHiddenAsync();
        await office.Page.AssertAccessibleAndResponsiveAsync("shelter-rules", savesWholePage: true);

        async Task<Guid> AddRegularAsync() =>
            (Guid)(await PostAsync($"{Api}/certificates", new { data = new { name = "Ada Byron" } }))["id"]!;

        async Task<JsonNode> PostAsync(string path, object body)
        {
            using var response = await staff.PostAsJsonAsync(path, body, Cancellation);
            return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(Cancellation))!;
        }
    }

    private static async Task CheckInAtDeskAsync(Uri site)
    {
        await using var desk = await ConsoleBrowser.OpenAsync(site, "/console/desk/shelter");
        await desk.Field("Name, email or ticket number").FillAsync("Jo");
        await desk.ClickAsync("Find attendee");
        await Expect(desk.MainContent).ToContainTextAsync("Returning walk-in");
        await desk.Page.AssertAccessibleAndResponsiveAsync("shelter-desk");
        await desk.ClickAsync("Check in");
        await Expect(desk.MainContent.Locator(".attendee-status")).ToContainTextAsync("Present");
    }

    /// <summary>The phone stores no names, so in a fire it lists the guest and counts the regular.</summary>
    private static async Task CheckInAtDoorAsync(Uri link)
    {
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await phone.Page.SetViewportSizeAsync(360, 740);
        var door = new ReaderPage(phone);
        await door.OpenAsync(link);
        await door.WaitUntilReadyForOfflineUseAsync();
        await door.WaitForServiceWorkerAsync();
        await door.SearchAsync("Jo");
        await door.ExpectTextAsync("#search-results", "Returning walk-in");
        await door.SaveScreenshotAsync("shelter-search");
        await phone.Page.GetByLabel("Check in, Jo").ClickAsync();
        await door.ExpectTextAsync("#search-results", "Checked in at");
        await Expect(phone.Page.Locator("#pending")).ToHaveTextAsync("All scans sent");

        await phone.Page.Context.SetOfflineAsync(true);
        await phone.Page.ReloadAsync();
        await phone.Page.Locator("#open-roll").ClickAsync();
        await Expect(phone.Page.Locator("#roll-list .row-name")).ToHaveTextAsync(["Jo"]);
        await door.ExpectTextAsync("#roll-present", "Present (2)");
        await door.ExpectTextAsync("#roll-status", "Not listed by name: 1.");
        await door.SaveScreenshotAsync("shelter-fire");
    }
}
