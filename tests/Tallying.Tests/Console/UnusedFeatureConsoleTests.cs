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

        Assert.Equal(["Selection", "Name", "Company", "Status", "Arrival time"], page.GetTexts("th"));
    }
}
