using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class SeasonReportTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Reports_AfterTenMonths_ListMonthsAndTheDaysOfOne()
    {
        var clock = new ServerClock();
        await using var api = await TestApi.StartAsync(clock);
        using var pool = await api.CreateCampaignAsync("pool");
        using var admin = api.CreateClient();
        var zone = new { policy = "unlimited" };
        using var saved = await admin.PutAsJsonAsync("/api/campaigns/pool/zones/main", zone, Cancellation);
        var members = new List<string>();
        while (members.Count < 6)
        {
            clock.Advance(TimeSpan.FromDays(60));
            members.Add((await pool.AddCertificateAsync("Member", Cancellation)).Id);
            foreach (var path in members.Select(id => $"/api/campaigns/pool/certificates/{id}/check-in"))
            {
                using var response = await admin.PostAsJsonAsync(path, new { }, Cancellation);
                response.EnsureSuccessStatusCode();
            }
        }

        const string Reports = "/console/campaigns/pool/reports";
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, Reports, locale: "fr-FR");
        var totals = desk.MainContent.Locator("#visits .total td");
        await Expect(totals).ToHaveTextAsync(["6", "21"]);
        await Expect(desk.MainContent.Locator("#visits th").First).ToHaveTextAsync("Mois");
        await desk.Page.AssertAccessibleAndResponsiveAsync("season-reports", savesWholePage: true);

        await desk.Field("Période").SelectOptionAsync(new SelectOptionValue { Index = 1 });
        await Expect(totals).ToHaveTextAsync(["1", "1"]);
        await Expect(desk.MainContent.Locator("#visits th").First).ToHaveTextAsync("Jour");
    }
}
