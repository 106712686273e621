using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>A clerk extends a pool's two weekly series, in English and in French.</summary>
public sealed class SeriesTests
{
    private const string Route = "/api/campaigns/pool";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Clerk_WithOneLastDay_ExtendsEachSeriesWithItsOwnHours()
    {
        await using var api = await TestApi.StartAsync();
        using var admin = api.CreateClient();
        using var created = await admin.PutAsJsonAsync(
            Route,
            new { name = "Pool", timeZone = "Europe/Paris" },
            Cancellation
        );
        await AddWeeklyAsync(admin, "2037-01-07T10:00", "2037-01-07T12:00");
        await AddWeeklyAsync(admin, "2037-01-10T14:00", "2037-01-10T16:00");

        await ExtendAsync(
            api.BaseAddress,
            "en-GB",
            "Extend the series",
            "Last day",
            "2037-01-31",
            "31 January 2037, 14:00–16:00"
        );
        await ExtendAsync(
            api.BaseAddress,
            "fr-FR",
            "Prolonger la série",
            "Dernier jour",
            "2037-02-11",
            "11 février 2037, 10:00–12:00"
        );
    }

    private static async Task AddWeeklyAsync(HttpClient admin, string start, string end)
    {
        var series = new
        {
            start,
            end,
            places = 12,
            repeat = "FREQ=WEEKLY;COUNT=2",
        };
        using var response = await admin.PostAsJsonAsync($"{Route}/sessions", series, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private static async Task ExtendAsync(
        Uri site,
        string locale,
        string button,
        string field,
        string lastDay,
        string last
    )
    {
        await using var desk = await ConsoleBrowser.OpenAsync(site, "/console/campaigns/pool/sessions", locale: locale);
        await desk.ClickAsync(button);
        await desk.Field(field).FillAsync(lastDay);
        await Expect(desk.Dialog).ToContainTextAsync(last);
        await desk.Page.AssertAccessibleAndResponsiveAsync($"series-extend-{locale}");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row().Last.GetByLabel(last).First).ToBeVisibleAsync();
    }
}
