using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>A holiday club's session is over, and two children have not been collected.</summary>
public sealed class UncollectedChildTests
{
    private const string Api = "/api/campaigns/club";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Club_AfterItsSession_ListsTheChildrenUntilTheyAreCollectedOrCleared()
    {
        var clock = new ServerClock();
        await using var api = await TestApi.StartAsync(clock);
        using var club = await api.CreateCampaignAsync("club");
        using var staff = api.CreateClient();
        await CheckInAsync(staff, clock.GetUtcNow(), ["Léa Martin", "Adam Roux"]);
        clock.Advance(TimeSpan.FromMinutes(100));

        await using var office = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/club");
        await Expect(office.MainContent).ToContainTextAsync("2 not checked out");
        await office.Page.AssertAccessibleAndResponsiveAsync("club-live", savesWholePage: true);
        var evacuation = new Printout(
            await staff.GetByteArrayAsync($"{Api}/zones/main/roll.pdf?state=present".ToUri(), Cancellation)
        );
        await evacuation.SaveAsync("club-evacuation");
        Assert.Matches(
            "0 present, 2 not checked out.+Léa.+Not checked out",
            (await evacuation.ReadPageTextsAsync())[0]
        );

        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await phone.Page.SetViewportSizeAsync(360, 740);
        var door = new ReaderPage(phone);
        await door.OpenAsync(await club.AddReaderAsync("Gate", Cancellation, direction: "both", holdsNames: true));
        await door.WaitUntilReadyForOfflineUseAsync();
        await phone.Page.Locator("#open-roll").ClickAsync();
        await door.ExpectTextAsync("#roll-status", "some attendees have not been checked out");
        await phone.Page.Locator("#roll-not-checked-out").ClickAsync();
        await Expect(phone.Page.Locator("#roll-list .row-name")).ToHaveTextAsync(["Léa Martin", "Adam Roux"]);
        await door.SaveScreenshotAsync("club-phone");
        await phone.Page.GetByLabel("Check out, Léa Martin").ClickAsync();
        await door.ExpectTextAsync("#roll-not-checked-out", "Not checked out (1)");

        await office.ClickAsync("1 not checked out");
        await office.ClickAsync("Adam Roux");
        await Expect(office.DetailValue("Status")).ToContainTextAsync("Not checked out");
        await office.Page.AssertAccessibleAndResponsiveAsync("club-panel");
        await office.ClickAsync("Clear without an exit");
        await office.ClickAsync("Clear without an exit", office.Dialog);
        await Expect(office.HistoryEntry("Cleared, no exit recorded")).ToBeVisibleAsync();
        await office.OpenTabAsync("Attendees");
        await Expect(office.Row("Adam Roux")).ToContainTextAsync("No exit recorded");
        await Expect(office.Row("Léa Martin")).ToContainTextAsync("Checked out");
        await office.Page.AssertAccessibleAndResponsiveAsync("club-attendees");
    }

    private static async Task CheckInAsync(HttpClient staff, DateTimeOffset now, string[] names)
    {
        var start = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds());
        using var added = await staff.PostAsJsonAsync(
            $"{Api}/sessions",
            new { start, end = start.AddHours(1) },
            Cancellation
        );
        var sessionId = (await added.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["items"]![0]!["id"];
        foreach (var name in names)
        {
            var ticket = $"{Api}/certificates/{Guid.NewGuid()}";
            using var saved = await staff.PutAsJsonAsync(ticket, new { data = new { name }, sessionId }, Cancellation);
            using var entered = await staff.PostAsJsonAsync($"{ticket}/check-in", new { }, Cancellation);
            entered.EnsureSuccessStatusCode();
        }
    }
}
