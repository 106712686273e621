namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class UnusedFeatureConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task EventWithAListAndOneDoor_MentionsNothingElse()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "plain");
        await campaign.ScanAsync();

        foreach (var path in new[] { "people", "readers", "readers?new=true", "reports" })
        {
            await using var page = await host.OpenPageAsync($"/console/campaigns/plain/{path}");

            var labels = string.Join(", ", page.GetTexts("main :is(h2, th, dt, label)"));
            Assert.Matches("Name|Attendance by day", labels);
            Assert.DoesNotMatch("(?i)gate|zone|main entrance|ticket type|company|check-outs", labels);
        }
    }

    [Fact]
    public async Task CompanyColumn_OnceAnAttendeeHasOne_AppearsAndStays()
    {
        await SampleCampaign.CreateAsync(host, "employers");
        await using var page = await host.OpenPageAsync("/console/campaigns/employers/people");
        await host.PutAsync(
            $"/api/campaigns/employers/certificates/{Guid.NewGuid()}",
            new { data = new { name = "Bob", company = "Zephyrwerk" } }
        );

        await page.FillAsync("Search", "Bob");
        page.ShouldHaveRow("Bob", "Zephyrwerk");
        await page.FillAsync("Search", "Ada");

        Assert.Equal(["Selection", "Name", "Company", "Status"], page.GetTexts("th"));
    }

    [Fact]
    public async Task LiveAndReports_WithoutCounts_HaveNoCardForThem()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "no-counts");
        await using var live = await host.OpenPageAsync("/console/campaigns/no-counts");
        Assert.Equal(["Readiness check", "Attendance list", "Scanners"], live.GetTexts("h2"));

        await campaign.ScanAsync();
        await using var reports = await host.OpenPageAsync("/console/campaigns/no-counts/reports");
        await reports.RefreshUntilAsync(() => reports.GetTexts("#visits").Length > 0);

        // The one scan would make a chart of one bar.
        Assert.Empty(reports.GetTexts(".chart"));
    }

    [Fact]
    public async Task Panel_OfAValidOrBlockedTicket_ShowsOnlyTheLikelyActionsOutsideItsMenu()
    {
        await SampleCampaign.CreateAsync(host, "few-actions");
        await using var page = await host.OpenPageAsync("/console/campaigns/few-actions/people");
        await page.ClickAsync("Ada Lovelace");
        await page.RefreshAsync();
        Assert.Equal(["Check in", "Resend ticket", "Edit"], page.GetTexts(".attendee-buttons > button"));

        await page.ClickAndConfirmAsync("Block", "Block the ticket of Ada Lovelace?");

        Assert.Equal(["Check in", "Unblock", "Edit"], page.GetTexts(".attendee-buttons > button"));
    }
}
