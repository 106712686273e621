namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class RollConsoleTests(ConsoleHost host)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Live_AttendeeMissingAtTheSecondStop_LeadsToTheNameAndChecksInThere()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "roll-trip");
        await host.PutAsync("/api/campaigns/roll-trip/zones/museum", new { name = "Museum" });
        await campaign.ScanAsync();

        await using var live = await host.OpenPageAsync("/console/campaigns/roll-trip");
        await live.RefreshUntilAsync(() => live.ShowsText("1 present") && live.ShowsText("1 elsewhere"));
        Assert.Equal(["1 present", "0 missing", "0 present", "1 elsewhere"], live.GetTexts(".roll .bars a"));
        Assert.Equal("1", live.GetDefinitionValue("Present now (Main entrance)"));
        var (_, href) = Assert.Single(live.GetLinks(".roll:last-child .bars a:last-child"));
        await using var roll = await host.OpenPageAsync(href);
        await roll.ClickAsync("Ada Lovelace");
        await roll.RefreshAsync();
        roll.ShouldHaveRow("Ada Lovelace", "Last seen: Main entrance", "Not arrived here");
        Assert.Equal("Not arrived here", roll.GetDefinitionValue("Status (Museum)"));
        await roll.ClickAsync("Check in");

        await roll.RefreshUntilAsync(() => roll.ShowsText("No one is missing."));
        var present = await GetAsync("/api/campaigns/roll-trip/zones/museum/roll?state=present");
        Assert.Contains("Ada Lovelace", present, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Live_WithHeadCounts_SaysWhereTheGroupWasLastCounted()
    {
        const string Path = "/api/campaigns/roll-stops";
        var campaign = await SampleCampaign.CreateAsync(host, "roll-stops");
        await host.PutAsync($"{Path}/zones/museum", new { name = "Museum", headCount = true });
        await host.PutAsync($"{Path}/zones/museum", new { name = "Louvre" });
        await campaign.ScanAsync();
        await AddAsync("Zoe Absent");
        await AddAsync("Bob Counted", "main", "museum");
        await AddAsync("Cy Counted", "main", "museum");

        await using var live = await host.OpenPageAsync("/console/campaigns/roll-stops");
        await live.RefreshUntilAsync(() => live.ShowsText("Last counted: Louvre 2, Main entrance 1"));
        await using var roll = await host.OpenPageAsync("/console/campaigns/roll-stops/roll?zone=museum");
        await roll.RefreshUntilAsync(() => roll.ShowsText("Zoe Absent"));

        Assert.False(live.ShowsText("Present now"));
        Assert.Equal(["3 counted", "1 not with the group"], live.GetTexts(".roll:first-child .bars a"));
        Assert.Equal(["2 counted", "1 missing", "1 not with the group"], live.GetTexts(".roll:last-child .bars a"));
        Assert.Equal(["Missing", "Counted", "Counted", "Not with the group"], roll.GetTexts(".attendee-status"));
        roll.ShouldHaveRow("Ada Lovelace", "Last seen: Main entrance");
        roll.ShouldHaveRow("Zoe Absent", "Not arrived");

        async Task AddAsync(string name, params string[] zones)
        {
            var ticket = $"{Path}/certificates/{Guid.NewGuid()}";
            await host.PutAsync(ticket, new { data = new { name } });
            foreach (var zone in zones)
            {
                await host.PostAsync($"{ticket}/check-in", new StaffScanRequest(zone));
            }
        }
    }

    [Fact]
    public async Task Roll_WithAttendeesPresent_OpensOnThem()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "roll-fire");
        await host.PutAsync(
            $"/api/campaigns/roll-fire/certificates/{Guid.NewGuid()}",
            new { data = new { name = "Zoe Absent" } }
        );
        await campaign.ScanAsync();

        await using var roll = await host.OpenPageAsync("/console/campaigns/roll-fire/roll");
        await using var all = await host.OpenPageAsync("/console/campaigns/roll-fire/roll?state=all");

        await roll.RefreshUntilAsync(() => roll.ShowsText("Ada Lovelace"));
        Assert.False(roll.ShowsText("Zoe Absent"));
        await all.RefreshUntilAsync(() => all.ShowsText("Zoe Absent"));
    }

    [Fact]
    public async Task Print_BeforeASession_OffersItsListAndIsAudited()
    {
        const string Path = "/api/campaigns/roll-ahead";
        await host.PutAsync(Path, new { name = "Workshop" });
        await host.PostAsync($"{Path}/sessions", new { start = "2130-01-04T14:00", end = "2130-01-04T16:00" });
        var sessionId = (string?)JsonNode.Parse(await GetAsync($"{Path}/sessions"))!["items"]![0]!["id"];
        var ticket = $"{Path}/certificates/{Guid.NewGuid()}";
        await host.PutAsync(ticket, new { data = new { name = "Bob" }, sessionId });
        await using var page = await host.OpenPageAsync("/console/campaigns/roll-ahead/roll");
        await page.WaitUntilAsync(() => page.ShowsText("No one is expected here right now."));

        await using var missing = await host.OpenPageAsync("/console/campaigns/roll-ahead/roll?state=missing");
        await missing.WaitUntilAsync(() => missing.ShowsText("Missing 0"));
        missing.ShouldShow("No one is expected here right now.");

        await page.ClickAsync("Print list");

        await page.WaitUntilAsync(() => page.ShowsText("The list has 1 name"));
        var (_, href) = Assert.Single(page.GetLinks("dialog a"));
        Assert.Contains($"sessionId={sessionId}", href, StringComparison.Ordinal);
        Assert.StartsWith("%PDF", await GetAsync(href), StringComparison.Ordinal);
        Assert.Contains("roll.pdf", await GetAsync("/api/audit?search=roll-ahead"), StringComparison.Ordinal);

        await host.PostAsync($"{ticket}/check-in", new StaffScanRequest(Override: ["early"]));
        await using var early = await host.OpenPageAsync("/console/campaigns/roll-ahead/roll");
        await early.RefreshUntilAsync(() => early.ShowsText("Bob"));
        early.ShouldHaveRow("Bob", "For Wednesday 4 January 2130, 14:00–16:00");
        early.ShouldShow("Missing attendees are expected at the current session");
    }

    private Task<string> GetAsync(string path) => host.AdminClient.GetStringAsync(path.ToUri(), Cancellation);
}
