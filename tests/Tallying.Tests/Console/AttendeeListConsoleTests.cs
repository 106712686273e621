namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class AttendeeListConsoleTests(ConsoleHost host)
{
    private const string SelectPage = "Select all rows on this page";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task List_WithAPanelOpenedAndClosed_KeepsItsOrderFilterAndSelection()
    {
        await SampleCampaign.CreateAsync(host, "list-panel");
        await AddAttendeeAsync("list-panel", "Grace Hopper", new { company = "Navy" });
        await using var page = await OpenListAsync("list-panel", rowCount: 2);
        Assert.Equal(["Grace Hopper", "Ada Lovelace"], page.GetTexts("tbody .row-link"));
        page.ShouldHaveRow("Grace Hopper", "Navy", "Not arrived");
        await page.ClickAsync("Not arrived 2");
        await page.TickRowAsync("Select Ada Lovelace");

        await page.ClickAsync("Grace Hopper");
        await page.RefreshAsync();
        Assert.Equal("Not arrived", page.GetDefinitionValue("Status"));
        await page.ClosePanelAsync();

        Assert.Empty(page.GetTexts(".panel"));
        Assert.Equal(["Not arrived 2"], page.GetTexts(".segments [aria-pressed=true]"));
        page.ShouldShow("1 selected");
    }

    [Fact]
    public async Task Panel_AttendeeWithACategory_LabelsItInWords()
    {
        await host.PutAsync("/api/campaigns/list-category", new { name = "Category" });
        await AddAttendeeAsync("list-category", "Grace Hopper", new { category = "Speaker" });
        await using var page = await OpenListAsync("list-category", rowCount: 1);

        await page.ClickAsync("Grace Hopper");
        await page.RefreshAsync();

        Assert.Equal("Speaker", page.GetDefinitionValue("Category"));
    }

    [Fact]
    public async Task BulkCheckIn_WithMixedTickets_ReportsEachOutcomeAndCanBeRepeated()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "bulk-in");
        await campaign.ScanAsync();
        var grace = await AddAttendeeAsync("bulk-in", "Grace Hopper", new { seat = "1" });
        await AddAttendeeAsync("bulk-in", "Alan Turing", new { seat = "2" });
        await using var page = await OpenListAsync("bulk-in", rowCount: 3);
        await page.TickRowAsync("Select Alan Turing");
        await page.ClickAndConfirmAsync("Block", "Block 1 ticket?");

        await page.TickRowAsync(SelectPage);
        await page.ClickAndConfirmAsync("Check in", "Check in 3 attendees?");

        page.ShouldShow("1 attendee checked in. 1 was already checked in. 1 needs your attention.");
        Assert.Equal(["Ticket blocked 1 Alan Turing"], page.GetTexts(".bulk-refusals details"));
        page.ShouldHaveRow("Grace Hopper", "Present");
        page.ShouldHaveRow("Alan Turing", "Blocked");

        await page.TickRowAsync(SelectPage);
        await page.ClickAndConfirmAsync("Check in", "Check in 3 attendees?");

        page.ShouldShow("0 attendees checked in. 2 were already checked in.");
        Assert.Single(await host.ListItemsAsync($"/api/campaigns/bulk-in/certificates/{grace}/scans"));

        await page.TickRowAsync(SelectPage);
        await page.ClickAndConfirmAsync("Check out", "Check out 3 attendees?");

        page.ShouldShow("2 attendees checked out. 1 was not checked in.");
    }

    [Fact]
    public async Task BulkChangeOfType_ForAllThatMatch_ReachesEveryPageAndNoOtherAttendee()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "bulk-all");
        await host.PutAsync("/api/campaigns/bulk-all/ticket-types/vip", new { name = "VIP" });
        await campaign.ScanAsync();
        for (var number = 0; number < 21; number++)
        {
            await AddAttendeeAsync("bulk-all", $"Guest {number}", new { seat = "1" });
        }

        await using var page = await OpenListAsync("bulk-all", rowCount: 20);
        await page.ClickAsync("Not arrived 21");
        await page.TickRowAsync(SelectPage);
        await page.ClickAsync("Select all 21");
        await page.ClickAndConfirmAsync("Change ticket type", "21 tickets");

        page.ShouldShow("21 tickets changed.");
        Assert.Equal(21, (await host.ListItemsAsync("/api/campaigns/bulk-all/certificates?type=vip")).Count);
    }

    [Theory]
    [InlineData("Change ticket type", "type=vip")]
    [InlineData("Revoke", "status=revoked")]
    public async Task BulkAction_ForAllButOne_ReachesTheOtherPagesAndSparesThatOne(string action, string changed)
    {
        var slug = $"all-but-{changed.Split('=')[0]}";
        await host.PutAsync($"/api/campaigns/{slug}", new { name = "All but one" });
        await host.PutAsync($"/api/campaigns/{slug}/ticket-types/vip", new { name = "VIP" });
        for (var number = 10; number < 33; number++)
        {
            await AddAttendeeAsync(slug, $"Guest {number}", new { seat = "1" });
        }

        await using var page = await OpenListAsync(slug, rowCount: 20);
        await page.TickRowAsync(SelectPage);
        await page.ClickAsync("Select all 23");
        await page.TickRowAsync("Select Guest 11", isTicked: false);
        await page.ClickAndConfirmAsync(action, "22 tickets");

        var tickets = await host.ListItemsAsync($"/api/campaigns/{slug}/certificates?{changed}");
        Assert.Equal(22, tickets.Count);
        Assert.DoesNotContain(tickets, ticket => ticket.ToJsonString().Contains("Guest 11", StringComparison.Ordinal));
    }

    [Fact]
    public async Task BulkResend_AttendeeWithoutAnAddress_IsReportedAndNotCounted()
    {
        await SampleCampaign.CreateAsync(host, "bulk-mail");
        await using var page = await OpenListAsync("bulk-mail", rowCount: 1);
        await page.TickRowAsync(SelectPage);

        await page.ClickAndConfirmAsync("Resend tickets", "Email 1 attendee");

        page.ShouldShow("0 tickets queued for sending. 1 needs your attention.");
        page.ShouldShow("The email address is missing or not valid.");
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(-1, false)]
    public async Task Panel_WarnsAboutACheckIn_OnlyBeforeTheEvent(int daysAhead, bool warns)
    {
        var start = TimeProvider.System.GetUtcNow().AddDays(daysAhead);
        var startDate = start.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var slug = $"early-{startDate}";
        await SampleCampaign.CreateAsync(host, slug);
        await host.PutAsync($"/api/campaigns/{slug}", new { name = slug, startDate });
        await using var page = await host.OpenPageAsync($"/console/campaigns/{slug}/people");
        await page.RefreshUntilAsync(() => page.ShowsText("Ada Lovelace"));

        await page.ClickAsync("Ada Lovelace");
        await page.RefreshAsync();

        var actions = Assert.Single(page.GetTexts(".attendee-actions"));
        Assert.Equal(warns, actions.Contains("The event has not started.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task List_ForAUserWhoCanOnlyRead_OffersNoActions()
    {
        await SampleCampaign.CreateAsync(host, "list-read");
        var user = await host.SignInWithScopesAsync("tally.read");
        await using var page = await host.OpenPageAsync("/console/campaigns/list-read/people", user: user);
        await page.RefreshUntilAsync(() => page.ShowsText("Ada Lovelace"));

        await page.ClickAsync("Ada Lovelace");
        await page.RefreshAsync();

        Assert.Equal("Not arrived", page.GetDefinitionValue("Status"));
        Assert.Empty(page.GetTexts("[type=checkbox], .panel section button, .panel footer, .panel code"));
    }

    [Fact]
    public async Task Export_WithNameParts_AppendsThemAfterTheExistingColumns()
    {
        await host.PutAsync("/api/campaigns/list-export", new { name = "Export" });
        var metadata = new
        {
            given_name = "Grace",
            family_name = "Hopper",
            company = "Navy",
        };
        var grace = await AddAttendeeAsync("list-export", "Grace Hopper", metadata);

        var csv = await host.AdminClient.GetStringAsync(
            new Uri("/api/campaigns/list-export/attendance.csv?status=all", UriKind.Relative),
            Cancellation
        );

        Assert.Contains("\"company\",\"uuid\",\"Given name\",\"Surname\"\r\n", csv, StringComparison.Ordinal);
        Assert.EndsWith($"\"Expected\",\"Navy\",\"{grace}\",\"Grace\",\"Hopper\"\r\n", csv, StringComparison.Ordinal);
    }

    private async Task<Guid> AddAttendeeAsync(string slug, string name, object metadata)
    {
        var uuid = Guid.NewGuid();
        await host.PostAsync($"/qrcode/{slug}/save-certificate/{uuid}", new { data = new { name }, metadata });
        return uuid;
    }

    private async Task<ConsolePage> OpenListAsync(string slug, int rowCount)
    {
        var page = await host.OpenPageAsync($"/console/campaigns/{slug}/people");
        await page.RefreshUntilAsync(() => page.GetTexts("tbody .row-link").Length == rowCount);
        return page;
    }
}
