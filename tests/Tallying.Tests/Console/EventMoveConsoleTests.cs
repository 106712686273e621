namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class EventMoveConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Settings_NewDates_ShowWhatMovesBeforeTheyAreSaved()
    {
        await CreateAsync("moved-talk");
        await using var page = await host.OpenPageAsync("/console/campaigns/moved-talk/settings");
        await page.FillAsync("First day", "2037-01-06");
        await page.FillAsync("Start time", "19:30");
        await page.FillAsync("End time", "00:00");

        await page.SubmitAsync("Save");
        page.ShouldShow("Monday → Tuesday");
        Assert.Equal("2037-01-05", (string?)(await host.GetAsync("/api/campaigns/moved-talk"))["startDate"]);
        await page.SubmitAsync("Apply the new dates");

        page.ShouldShow("The new dates are applied.");
        page.ShouldShow("6 January 2037, 19:30–24:00");
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Settings_NewPlace_CountsTheEmailsAndSendsThemUnlessUnticked(bool isTicked, int notices)
    {
        var slug = $"relocated-{notices}";
        await host.PutAsync(
            $"/api/campaigns/{slug}",
            new
            {
                name = "Talk",
                startDate = "2037-01-05",
                place = "Library",
            }
        );
        await host.PutAsync(
            $"/api/campaigns/{slug}/certificates/{Guid.NewGuid()}",
            new { data = new { name = "Ada" }, metadata = new { email = "relocated@example.org" } }
        );
        await using var page = await host.OpenPageAsync($"/console/campaigns/{slug}/settings");

        await page.FillAsync("Place", "Town hall");
        await page.WaitUntilAsync(() => page.ShowsText("1 email will be sent"));
        if (!isTicked)
        {
            await page.SetCheckboxAsync("Tell the attendees", isChecked: false);
        }

        await page.SubmitAsync("Save");

        Assert.Equal(notices, (await host.GetAsync($"/api/campaigns/{slug}/messages"))["items"]!.AsArray().Count);
    }

    [Fact]
    public async Task Settings_NewPlaceAndDates_AreAppliedTogetherWithOneNotice()
    {
        const string Route = "/api/campaigns/moved-and-relocated";
        await host.PutAsync(
            Route,
            new
            {
                name = "Talk",
                startDate = "2037-01-05",
                place = "Library",
            }
        );
        await host.PutAsync(
            $"{Route}/certificates/{Guid.NewGuid()}",
            new { data = new { name = "Ada" }, metadata = new { email = "moved-and-relocated@example.org" } }
        );
        await using var page = await host.OpenPageAsync("/console/campaigns/moved-and-relocated/settings");
        await page.FillAsync("Place", "Town hall");
        await page.FillAsync("First day", "2037-01-06");

        await page.SubmitAsync("Save");
        await page.ClickAsync("Cancel");
        Assert.Empty((await host.GetAsync($"{Route}/messages"))["items"]!.AsArray());
        await page.SubmitAsync("Save");
        await page.SubmitAsync("Apply the new dates");
        await page.WaitUntilAsync(() => page.ShowsText("The new dates are applied."));

        var saved = await host.GetAsync(Route);
        Assert.Equal("Town hall", (string?)saved["place"]);
        Assert.Equal("2037-01-06", (string?)saved["startDate"]);
        Assert.Single((await host.GetAsync($"{Route}/messages"))["items"]!.AsArray());
    }

    [Fact]
    public async Task Settings_MoveCancelled_KeepsTheTypedDates()
    {
        await CreateAsync("second-thoughts");
        await using var page = await host.OpenPageAsync("/console/campaigns/second-thoughts/settings");
        await page.FillAsync("First day", "2037-01-06");
        await page.SubmitAsync("Save");

        await page.ClickAsync("Cancel");

        page.ShouldShow("These dates and times are not saved yet.");
        await page.SubmitAsync("Save");
        page.ShouldShow("Monday → Tuesday");
    }

    [Fact]
    public async Task Reports_PostponedAfterACheckIn_CountOnlyArrivalsOnTheFormerDay()
    {
        const string FormerDay = "#attendance tbody:first-of-type .number";
        var campaign = await SampleCampaign.CreateAsync(host, "rained-off");
        await campaign.ScanAsync();
        await host.PutAsync("/api/campaigns/rained-off", new { name = "Harvest", startDate = "2037-01-06" });

        await using var page = await host.OpenPageAsync("/console/campaigns/rained-off/reports");
        await page.RefreshUntilAsync(() => page.GetTexts(FormerDay) is [_, "1", ..]);

        // Expected, arrived and no-shows.
        Assert.Equal(["–", "1", "–"], page.GetTexts(FormerDay));
        Assert.Single(page.GetTexts(".exports a[href*='register.xlsx']"));
        Assert.Empty(page.GetTexts(".exports a[href*='attendance.xlsx']"));

        await host.PutAsync("/api/campaigns/rained-off/zones/main", new { dayEnds = "04:00" });
        await page.RefreshUntilAsync(() => page.ShowsText("the day changes at 04:00, not at midnight"));
    }

    [Fact]
    public async Task Settings_PostponedAfterACheckIn_WarnsAndLetsTheAttendeeInAgain()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "called-off");
        var admitted = await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync("/console/campaigns/called-off/settings");
        await page.FillAsync("First day", "2037-01-06");

        await page.SubmitAsync("Save");
        page.ShouldShow("1 ticket was checked in before the event");
        await page.SubmitAsync("Apply the new dates");
        await page.WaitUntilAsync(() => page.ShowsText("Void the earlier scans"));
        await page.WaitUntilAsync(() => page.ShowsText("1 ticket has no email address."));
        await page.ClickAndConfirmAsync("Void the earlier scans", "Void all check-ins");

        Assert.Equal(1, (int)(await host.GetAsync("/api/campaigns/called-off/early-scans/void"))["voided"]!);
        Assert.Equal(admitted, await campaign.ScanAsync());
    }

    [Theory]
    [InlineData("2037-01-07", 1)]
    [InlineData("2037-12-31", 0)]
    public async Task VoidEarlyScans_OfACard_RefillsItUnlessTheEventIsASeason(string endDate, int voided)
    {
        var route = $"/api/campaigns/cards-{endDate}";
        var campaign = await SampleCampaign.CreateAsync(host, $"cards-{endDate}");
        await host.PutAsync($"{route}/zones/main", new { policy = "limited", max = 10 });
        await campaign.ScanAsync();
        await host.PutAsync(
            route,
            new
            {
                name = "Pool",
                startDate = "2037-01-06",
                endDate,
            }
        );

        var progress = await host.PostAsync($"{route}/early-scans/void", new { });

        Assert.Equal(voided, (int)progress["voided"]!);
    }

    [Fact]
    public async Task MovePage_AfterAPlainPut_MovesWhatWasLeftBehind()
    {
        await CreateAsync("left-behind");
        await host.PutAsync("/api/campaigns/left-behind", new { name = "Talk", startDate = "2037-01-07" });
        await using var page = await host.OpenPageAsync("/console/campaigns/left-behind/move");

        await page.SubmitAsync("Apply the new dates");

        page.ShouldShow("The new dates are applied.");
        Assert.Equal(
            "Wednesday",
            (string?)(await host.GetAsync("/api/campaigns/left-behind/ticket-types/day"))["name"]
        );
    }

    private async Task CreateAsync(string slug)
    {
        string[][] windows =
        [
            ["2037-01-05T00:00", "2037-01-06T00:00"],
        ];
        await host.PutAsync($"/api/campaigns/{slug}", new { name = "Talk", startDate = "2037-01-05" });
        await host.PutAsync($"/api/campaigns/{slug}/ticket-types/day", new { name = "Monday", windows });
    }
}
