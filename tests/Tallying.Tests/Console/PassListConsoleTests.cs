namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class PassListConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task List_OfExpiringPasses_ShowsTheirBalanceAndOffersReminders()
    {
        const string Route = "/api/campaigns/list-passes";
        await host.PutAsync(Route, new { name = "Pool" });
        await host.PutAsync($"{Route}/ticket-types/card", new { policy = "limited", max = 17 });
        await AddAsync("Quill", days: 10);
        await AddAsync("Rudge", days: 100);

        await using var page = await host.OpenPageAsync("/console/campaigns/list-passes/people?pass=expiring");

        page.ShouldHaveRow("Quill", "17");
        page.ShouldShow("Last day");
        Assert.Single(page.GetTexts(".row-link"));
        await page.ClickAsync("Set up reminders");
        await page.SetCheckboxAsync("Remind holders by email");
        page.ShouldShow("1 holder will be emailed");

        Task AddAsync(string name, int days) =>
            host.PostAsync(
                $"{Route}/certificates",
                new
                {
                    data = new { name },
                    metadata = new { email = $"{name}@example.org" },
                    type = "card",
                    validityEnd = $"{TimeProvider.System.GetUtcNow().AddDays(days):O}",
                }
            );
    }
}
