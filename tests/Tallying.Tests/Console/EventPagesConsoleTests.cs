namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class EventPagesConsoleTests(ConsoleHost host)
{
    [Theory]
    [InlineData("nowhere")]
    [InlineData("nowhere/people")]
    [InlineData("nowhere/import")]
    [InlineData("nowhere/readers")]
    [InlineData("No%20where/reports")]
    public async Task Page_OfAnUnknownEvent_HasNoTabsOrActions(string path)
    {
        await using var page = await host.OpenPageAsync($"/console/campaigns/{path}");

        await page.WaitUntilAsync(() => page.ShowsText("Page not found"));

        page.ShouldShow("This event does not exist.");
        Assert.Empty(page.GetTexts(".tabs, .page-bar"));
    }

    [Theory]
    [InlineData("", "Live")]
    [InlineData("/import/undo", "Attendees, Import")]
    [InlineData("/sign-up", "Attendees, Sign-up page")]
    [InlineData("/Badges", "Tickets, Badges")]
    [InlineData("/move", "Settings")]
    public async Task Tabs_OfAPage_MarkWhereItBelongs(string path, string marked)
    {
        await host.PutAsync("/api/campaigns/tabs", new { name = "Tabs" });

        await using var page = await host.OpenPageAsync($"/console/campaigns/tabs{path}");

        Assert.Equal(marked, string.Join(", ", page.GetTexts("main nav [aria-current]")));
    }

    [Fact]
    public async Task Tabs_ForAReadOnlyUser_LeadToThePagesThatTheyMayOpen()
    {
        await host.PutAsync("/api/campaigns/tabs", new { name = "Tabs" });
        var user = await host.SignInWithScopesAsync(TallyScopes.Read);
        await using var page = await host.OpenPageAsync("/console/campaigns/tabs", user: user);

        await page.ClickAsync("Settings");

        Assert.Equal(["Live", "Attendees", "Scanners", "Reports", "Settings"], page.GetTexts(".tabs a"));
        Assert.Equal(["Sessions", "Entry rules"], page.GetTexts(".subtabs a"));
        Assert.StartsWith("Sessions · Tabs", page.GetTitle(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Figures_OfALongEvent_AgreeOnThePagesInTheApiAndInTheFile()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "season");
        await host.PutAsync(
            "/api/campaigns/season",
            new
            {
                name = "Long season",
                startDate = "2026-01-01",
                endDate = "2035-12-31",
            }
        );
        await host.PostAsync(
            "/qrcode/season/save-certificate/",
            new { data = new { name = "Later" }, validity_start = "2035-12-01T00:00:00Z" }
        );
        await campaign.ScanAsync();

        var visits = await host.GetAsync("/api/campaigns/season/visits");
        var day = (string?)Assert.Single(visits["periods"]!.AsArray())!["from"];
        var file = "/api/campaigns/season/visits.csv?language=fr".ToUri();
        var csv = await host.AdminClient.GetStringAsync(file, TestContext.Current.CancellationToken);
        Assert.Equal($"Jour;Visiteurs uniques;Entrées\r\n{day};1;1\r\n", csv);

        await using var page = await host.OpenPageAsync("/console/campaigns");
        await page.FillAsync("Search", "Long season");
        await page.RefreshUntilAsync(() => page.ShowsText("2 Today: 1"));
        await page.ClickAsync("Long season");
        await page.RefreshUntilAsync(() => page.ShowsText("1 of 1 expected"));
        await page.ClickAsync("All days");
        await page.RefreshUntilAsync(() => page.ShowsText("1 of 2 expected"));
        await page.ClickAsync("Reports");
        await page.RefreshUntilAsync(() => page.GetTexts("#visits .total td") is ["1", "1"]);
        Assert.Empty(page.GetTexts("#attendance"));
    }

    [Fact]
    public async Task ScanFeed_RefusedOnly_HidesTheCheckIns()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "feed-refused");
        await campaign.ScanAsync();
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync("/console/campaigns/feed-refused");
        Assert.Equal(["Already checked in · Marie", "Checked in · Marie"], page.GetTexts(".scan-feed li small"));

        await page.ClickAsync("Refused only");

        Assert.Equal(["Already checked in · Marie"], page.GetTexts(".scan-feed li small"));
        Assert.Equal(["Ada Lovelace"], page.GetTexts(".scan-feed li a"));
    }

    [Fact]
    public async Task ScanFeed_WhilePaused_ShowsNoNewScans()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "feed-paused");
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync("/console/campaigns/feed-paused");
        await page.RefreshUntilAsync(() => page.ShowsText("Checked in · Marie"));
        await page.ClickAsync("Pause updates");

        await campaign.ScanAsync(offline: true);
        await page.RefreshUntilAsync(() => page.ShowsText("1 to review"));
        Assert.Single(page.GetTexts(".scan-feed li"));

        await page.ClickAsync("Resume updates");
        await page.RefreshUntilAsync(() => page.GetTexts(".scan-feed li").Length == 2);
    }

    [Fact]
    public async Task EventsPage_OpenedForANewEvent_CreatesItAndAsksForThePlaceBeforeTicketsAreSent()
    {
        await using var page = await host.OpenPageAsync("/console/campaigns?new=true");
        await page.FillAsync("Name", "Future fair");
        await page.FillAsync("First day", "2037-03-16");
        await page.FillAsync("Last day", "2037-03-17");
        await page.SubmitAsync();
        page.ShouldShow("How will people get their tickets?");

        await page.ClickAsync("Tickets");
        await page.ClickAsync("Add the place");
        await page.FillAsync("Place", "Corn Exchange");
        await page.SubmitAsync("Save");
        await page.ClickAsync("Tickets");
        await page.RefreshUntilAsync(() => page.ShowsText("16–17 March 2037 · Corn Exchange"));
        Assert.False(page.ShowsText("Add the place"));

        await using var list = await host.OpenPageAsync("/console/campaigns");
        await list.FillAsync("Search", "Future fair");
        await list.RefreshUntilAsync(() => list.ShowsText("Corn Exchange"));
        list.ShouldHaveRow("Future fair", "Corn Exchange", "16–17 March 2037", "Upcoming");
    }

    [Theory]
    [InlineData("nightly-two-days", "2037-03-17", true, "04:00")]
    [InlineData("nightly-one-day", "2037-03-16", false, "00:00")]
    public async Task EventsPage_NewEvent_ChecksOutNightlyIfItHasSeveralDays(
        string slug,
        string lastDay,
        bool checksOut,
        string dayEnds
    )
    {
        await using var page = await host.OpenPageAsync("/console/campaigns?new=true");
        await page.FillAsync("Name", slug);
        await page.FillAsync("First day", "2037-03-16");
        await page.FillAsync("Last day", lastDay);

        await page.SubmitAsync();

        var zone = await host.GetAsync($"/api/campaigns/{slug}/zones/main");
        Assert.Equal((checksOut, dayEnds), ((bool)zone["checkOut"]!, (string)zone["dayEnds"]!));
    }

    [Fact]
    public async Task SettingsPage_SeveralDaysWithTheNightlyCheckOutTurnedOff_Warns()
    {
        await host.PutAsync("/api/campaigns/extended", new { name = "Extended", startDate = "2037-03-16" });
        await host.PutAsync("/api/campaigns/extended/zones/main", new { checkOut = true });
        await host.PutAsync("/api/campaigns/extended/zones/main", new { checkOut = false });
        await using var page = await host.OpenPageAsync("/console/campaigns/extended/settings");
        Assert.False(page.ShowsText("refused the next day"));

        await page.FillAsync("Last day", "2037-03-17");

        page.ShouldShow("refused the next day");
    }
}
