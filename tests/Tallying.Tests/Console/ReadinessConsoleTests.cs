namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class ReadinessConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Findings_OfACarelessFestival_AreEachResolvedByTheirRemedy()
    {
        const string Campaign = "/api/campaigns/careless";
        await SampleCampaign.CreateAsync(host, "careless");
        await host.PutAsync(
            Campaign,
            new
            {
                name = "Careless",
                startDate = "2037-01-05",
                endDate = "2037-01-06",
            }
        );
        await host.PutAsync(
            $"{Campaign}/certificates/{Guid.NewGuid()}",
            new { data = new { name = "Bob" }, type = "mardi" }
        );
        await using var page = await host.OpenPageAsync("/console/campaigns/careless");

        await page.ClickAsync("Choose their days");
        await page.SetCheckboxAsync("mardi, Tuesday 6 January 2037", isChecked: false);
        await page.SubmitExpectingErrorAsync("Tick at least one day for “mardi”.");
        await page.SetCheckboxAsync("mardi, Tuesday 6 January 2037");
        await page.SubmitAsync();
        await page.ClickAsync("Edit the zone");
        await page.SetCheckboxAsync("Check everybody out at the end of each day");
        await page.SubmitAsync();
        await page.ClickAndConfirmAsync("Allow check-out", "Let all scanners of this zone");

        Assert.Equal(
            ["1 ticket has no type.", "1 scanner has never been opened: Marie."],
            page.GetTexts(".readiness strong")
        );
        await page.ClickAsync("Show the scanner");
        page.ShouldShow("Show QR code");
    }

    [Fact]
    public async Task TicketWithWrongDates_IsListedAloneAndCorrectedInBulk()
    {
        const string Campaign = "/api/campaigns/mistyped";
        await SampleCampaign.CreateAsync(host, "mistyped");
        await host.PutAsync(Campaign, new { name = "Mistyped", startDate = "2037-01-05" });
        await host.PutAsync(
            $"{Campaign}/certificates/{Guid.NewGuid()}",
            new { data = new { name = "Bob" }, validityEnd = "2036-01-05" }
        );
        await using var page = await host.OpenPageAsync("/console/campaigns/mistyped/tickets");

        await page.ClickAsync("Change their validity");
        page.ShouldHaveNoRow("Ada Lovelace");
        await using var message = await host.OpenPageAsync(
            "/console/campaigns/mistyped/messages?finding=validity_outside_event"
        );
        await message.WaitUntilAsync(() => message.ShowsText("No valid address"));
        Assert.Equal("1", message.GetDefinitionValue("No valid address"));
        await page.TickRowAsync("Select Bob");
        await page.ClickAsync("More actions");
        await page.ClickAsync("Change validity");
        await page.SubmitAsync();

        page.ShouldShow("No ticket has this problem any more.");
    }
}
