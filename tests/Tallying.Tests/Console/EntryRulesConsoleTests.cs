namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class EntryRulesConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task SeveralDaysPreset_AfterTheDatesAreEntered_CreatesDayTicketsThatCanBeEdited()
    {
        await host.PutAsync("/api/campaigns/two-days", new { name = "Two days" });
        await using var page = await host.OpenPageAsync("/console/campaigns/two-days/settings");
        await page.FillAsync("First day", "2037-01-05");
        await page.FillAsync("Last day", "2037-01-06");
        await page.SelectAsync("Time zone", "America/New_York");
        await page.SubmitAsync("Save");

        await page.ClickAsync("Entry rules");
        page.ShouldShow("Everybody is checked out at 04:00.");
        await page.ClickAsync("Preview", within: "Several days");
        Assert.Empty(await host.ListItemsAsync("/api/campaigns/two-days/ticket-types"));
        await page.SubmitAsync();

        await page.ClickAsync("Edit", within: "Day 1");
        await page.SetCheckboxAsync("Tuesday 6 January 2037");
        await page.SubmitAsync();

        page.ShouldShow("Valid only on Monday 5 January 2037 and on Tuesday 6 January 2037.");
        var saved = await host.GetAsync("/api/campaigns/two-days/ticket-types/day-1");
        Assert.Equal("2037-01-05T09:00:00Z", (string?)saved["windows"]![0]![0]);
    }

    [Fact]
    public async Task Settings_AfterAColleaguesChangeOfTheSameField_AreRefusedButNotAfterOnesOwn()
    {
        await host.PutAsync("/api/campaigns/two-editors", new { name = "Fair" });
        await using var page = await host.OpenPageAsync("/console/campaigns/two-editors/settings");
        await page.FillAsync("Place", "Hall");
        await page.SubmitAsync("Save");
        await page.FillAsync("Place", "Park");
        await page.SubmitAsync("Save");

        await host.PutAsync("/api/campaigns/two-editors", new { name = "Spring fair" });
        await page.FillAsync("Name", "May fair");

        await page.SubmitExpectingErrorAsync("This was changed while you were editing it", "Save");
    }

    [Fact]
    public async Task Scanner_ForSeveralZones_NeedsOneAndGetsThoseThatAreTicked()
    {
        await host.PutAsync("/api/campaigns/roaming", new { name = "Party" });
        await host.PutAsync("/api/campaigns/roaming/zones/bar", new { name = "Bar" });
        await using var page = await host.OpenPageAsync("/console/campaigns/roaming/readers");
        await page.ClickAsync("Add scanner");
        await page.FillAsync("Name", "Steward");
        await page.SelectAsync("Zone", "Several zones");
        await page.SetCheckboxAsync("Main entrance", isChecked: false);
        await page.SetCheckboxAsync("Bar", isChecked: false);
        await page.SubmitExpectingErrorAsync("Choose at least one zone.");

        await page.SetCheckboxAsync("Bar");
        await page.SetCheckboxAsync("Main entrance");
        await page.SubmitAsync();

        var reader = Assert.Single(await host.ListItemsAsync("/api/campaigns/roaming/readers"))!;
        Assert.Equal(["main", "bar"], reader["zones"]!.AsArray().GetValues<string>());
    }

    [Fact]
    public async Task Zone_ClosedAndReopened_GetsItsOpeningTimesBack()
    {
        await host.PutAsync("/api/campaigns/rooftop", new { name = "Party" });
        await using var page = await host.OpenPageAsync("/console/campaigns/rooftop/rules");
        await page.ClickAsync("New zone");
        await page.FillAsync("Name", "Roof terrace");
        await page.SelectAsync("Opening times", "Open at set times");
        await page.FillAsync("Start of period 1", "2037-01-05T18:00");
        await page.FillAsync("End of period 1", "2037-01-05T17:00");
        await page.SubmitExpectingErrorAsync("Each period must end after it starts.");
        await page.FillAsync("End of period 1", "2037-01-05T22:00");
        await page.SubmitAsync();

        await page.ClickAndConfirmAsync("Close zone", "Close “Roof terrace”?", within: "Roof terrace");
        page.ShouldShow("No ticket can enter.");
        await page.ClickAsync("Reopen zone");

        page.ShouldShow("The zone is open on 5 Jan 2037 from 18:00 to 22:00.");
    }

    [Fact]
    public async Task TestTheTicket_BeforeAndAfterAScan_ExplainsTheAnswer()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "would-enter");
        await using var page = await host.OpenPageAsync("/console/campaigns/would-enter/rules");
        await page.FillAsync("Attendee’s name or ticket code", "lovelace");

        await page.SubmitAsync();
        page.ShouldShow("Would get in");
        Assert.Equal("first", await campaign.ScanAsync());
        await page.SubmitAsync();

        page.ShouldShow("Would be refused");
        page.ShouldShow("by Marie.");
    }
}
