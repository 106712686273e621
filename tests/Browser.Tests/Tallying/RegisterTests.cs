using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class RegisterTests
{
    private const string Course = "/api/campaigns/pottery";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Register_InWeekEightOfTen_ShowsEachStudentOnceAndTakesAPaperList()
    {
        var clock = new ServerClock();
        await using var api = await TestApi.StartAsync(clock);
        using var campaign = await api.CreateCampaignAsync("pottery");
        using var admin = api.CreateClient();
        var start = DateTimeOffset.FromUnixTimeSeconds(clock.GetUtcNow().ToUnixTimeSeconds() / 1800 * 1800);
        var sessions = new List<JsonNode>();
        foreach (var week in Enumerable.Range(0, 10).Select(week => start.AddDays(7 * week)))
        {
            sessions.Add((await PostAsync("sessions", new { start = week, end = week.AddHours(2) }))["items"]![0]!);
        }

        string[] names = ["Ada Lovelace", "Grace Hopper", "Marie-Charlotte de La Rochefoucauld", "Linus Pauling"];
        foreach (var (week, session) in sessions.Index())
        {
            // The last student leaves the course after week 6.
            foreach (var (index, name) in names.Take(week < 6 ? 4 : 3).Index())
            {
                var metadata = new { email = $"student{index}@example.org" };
                var ticket = await PostAsync(
                    "certificates",
                    new
                    {
                        data = new { name },
                        metadata,
                        sessionId = session["id"],
                    }
                );
                if (week < 7 && (index == 0 || (week + index) % 4 != 0))
                {
                    await PostAsync($"certificates/{ticket["id"]}/check-in", new { });
                }
            }

            clock.Advance(TimeSpan.FromDays(week < 7 ? 7 : 0.5));
        }

        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/pottery/register");
        var attended = desk.MainContent.Locator("#register td.total");
        await Expect(attended).ToHaveTextAsync(["6", "7", "4", "5"]);

        var box = desk.Row("Ada Lovelace").GetByRole(AriaRole.Checkbox);
        await box.PressAsync("Space");
        await Expect(attended).ToHaveTextAsync(["6", "8", "4", "5"]);
        await Expect(box).ToBeFocusedAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("register", savesWholePage: true);

        await desk.MainContent.GetByRole(AriaRole.Link, new() { Name = "Figures" }).ClickAsync();
        await Expect(desk.MainContent.Locator("#visits .total td")).ToHaveTextAsync(["4", "22"]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("course-reports", savesWholePage: true);

        async Task<JsonNode> PostAsync(string path, object body)
        {
            using var response = await admin.PostAsJsonAsync($"{Course}/{path}", body, Cancellation);
            return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(Cancellation))!;
        }
    }
}
