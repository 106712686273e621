using Actors.Bench.SignUps;

namespace Actors.Bench.Width.Workloads;

/// <summary>A rush on a sign-up page, and an event with sessions.</summary>
internal sealed class SignUpPages : IWorkload
{
    /// <summary>With a fixed number of places, larger crowds would look cheaper.</summary>
    private const int PlacesPerHundred = 15;

    private const int SlotsPerDay = 20;

    public string Name => "sign-ups";

    public async Task RunAsync(Installation site)
    {
        // The first rush after a start includes compiling the code.
        await MeasureRushAsync(site, "concert", "sign up, first rush");
        await MeasureRushAsync(site, "encore", "sign up");
        await site.MeasureGetAsync("list sign-ups", "/api/campaigns/encore/sign-ups");
        await site.MeasureGetAsync("a sign-up page", "/events/encore", Interface.Page);
        await MeasureSessionsAsync(site);
        await ConsolePages.MeasureAsync(
            site,
            "/console/campaigns/encore/sign-up",
            "/console/campaigns/museum/sessions"
        );
    }

    /// <summary>Each person opens the page, sends the form, confirms it and gets two emails.</summary>
    private static async Task MeasureRushAsync(Installation site, string slug, string name)
    {
        var route = $"/api/campaigns/{slug}";
        var people = 100 * site.Scale;
        var limit = people * PlacesPerHundred / 100;
        await site.PutAsync(route, new { name = "A free concert", startDate = "2090-06-21" });
        await site.PutAsync($"{route}/sign-up", new { isPublished = true, limit });
        await site.MeasureAsync(new(name, Floor.Commit, Interface.Page), people, async () =>
        {
            await Visitors.SignUpAsync(site.Api, site.Mail, slug, people);
            var places = (await site.GetAsync($"{route}/sign-up")).GetProperty("places");
            Installation.Expect(places, "tickets", limit);
            Installation.Expect(places, "waiting", people - limit);
        });
    }

    private static async Task MeasureSessionsAsync(Installation site)
    {
        var museum = await BenchEvent.CreateAsync(site, "museum");
        var days = 9 * site.Scale;
        var opening = TimeProvider.System.GetUtcNow().Date.AddDays(1).AddHours(9);
        var series = new
        {
            start = $"{opening:yyyy-MM-ddTHH:mm}",
            end = $"{opening.AddMinutes(30 * SlotsPerDay):yyyy-MM-ddTHH:mm}",
            slotMinutes = 30,
            places = 20,
            repeat = $"FREQ=DAILY;COUNT={days}",
        };
        await site.MeasureAsync(new("add sessions", Floor.RowWritten), days * SlotsPerDay, () =>
            site.PostAsync($"{museum.Route}/sessions", series)
        );
        await site.PutAsync($"{museum.Route}/sign-up", new { isPublished = true });
        await site.MeasureGetAsync("list sessions", $"{museum.Route}/sessions");
        await site.MeasureGetAsync("a sign-up page with sessions", "/events/museum", Interface.Page);
    }
}
