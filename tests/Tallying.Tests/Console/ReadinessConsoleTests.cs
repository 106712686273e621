namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class ReadinessConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Finding_Dismissed_IsHiddenInEveryLanguageUntilItIsShownAgain()
    {
        const string Message = "1 scanner has never been opened: Marie.";
        await SampleCampaign.CreateAsync(host, "accepted");
        await host.PutAsync("/api/campaigns/accepted/zones/main", new { policy = "once" });
        await using var french = await host.OpenPageAsync("/console/campaigns/accepted/rules", "fr");

        await french.ClickAsync("Ignorer l’alerte");

        await using var page = await host.OpenPageAsync("/console/campaigns/accepted");
        Assert.Empty(page.GetTexts(".readiness"));
        Assert.Equal([Message], page.GetTexts(".dismissed-findings strong"));
        Assert.False(page.ShowsText("found no problem"));
        await page.ClickAsync("Show again");
        Assert.Contains(Message, page.GetTexts(".readiness strong"));
        await using var audit = await host.OpenPageAsync("/console/audit");
        await audit.FillAsync("Search", "readers_never_opened");
        audit.ShouldHaveRow("Dismissed a readiness warning");
        audit.ShouldHaveRow("Restored a readiness warning");
    }

    [Fact]
    public async Task Dismissal_WhenTheFactsChange_EndsAndCannotBeRepeated()
    {
        const string Campaign = "/api/campaigns/lapsed";
        const string Finding = "validity_outside_event";
        var route = new Uri($"{Campaign}/readiness/{Finding}/dismissal", UriKind.Relative);
        var cancellation = TestContext.Current.CancellationToken;
        var second = Guid.NewGuid();
        await host.PutAsync(Campaign, new { name = "Lapsed", startDate = "2037-01-05" });
        await SaveTicketAsync(Guid.NewGuid(), "2036-01-05");
        var seen = new { fingerprint = (string?)(await FindAsync())["fingerprint"] };

        Assert.Equal(HttpStatusCode.NoContent, await DismissAsync());
        Assert.True((bool?)(await FindAsync())["dismissed"]);
        Assert.Single(await host.ListItemsAsync($"{Campaign}/certificates?finding={Finding}"));

        await SaveTicketAsync(second, "2036-01-05");
        Assert.False((bool?)(await FindAsync())["dismissed"]);
        Assert.Equal(HttpStatusCode.Conflict, await DismissAsync());

        // The former facts return, but their dismissal does not.
        await SaveTicketAsync(second, "2037-01-05");
        Assert.False((bool?)(await FindAsync())["dismissed"]);
        Assert.Equal(HttpStatusCode.NoContent, await DismissAsync());
        using var restored = await host.AdminClient.DeleteAsync(route, cancellation);
        Assert.False((bool?)(await FindAsync())["dismissed"]);

        Task SaveTicketAsync(Guid id, string validityEnd) =>
            host.PutAsync($"{Campaign}/certificates/{id}", new { data = new { name = "Bob" }, validityEnd });

        async Task<JsonNode> FindAsync() =>
            Assert.Single(await host.ListItemsAsync($"{Campaign}/readiness"), item => (string?)item["id"] == Finding);

        async Task<HttpStatusCode> DismissAsync()
        {
            using var response = await host.AdminClient.PutAsJsonAsync(route, seen, cancellation);
            return response.StatusCode;
        }
    }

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
        await host.PutAsync($"{Campaign}/zones/main", new { checkOut = false });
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
        await page.ClickAsync("Change validity");
        await page.FillAsync("Last day", "");
        await page.SubmitAsync();

        page.ShouldShow("No ticket has this problem any more.");
    }
}
