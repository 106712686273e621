namespace Actors.Bench.SignUps;

/// <summary>Measures the CPU time per person in a rush: the form, the confirmation, their pages and both emails.</summary>
internal static class SignUpRush
{
    /// <summary>300 places for 2,000 people. With a fixed number, larger crowds would look cheaper.</summary>
    private const int PlacesPerHundred = 15;

    public static async Task RunAsync(string[] arguments)
    {
        int[] crowds = arguments is []
            ? [2_000, 5_000]
            : [.. arguments.Select(text => int.Parse(text, CultureInfo.InvariantCulture))];

        // The first rush after a start includes compiling the code, so it is run twice.
        int[] compared = [crowds[0], crowds[0]];
        var folder = Environment.GetEnvironmentVariable("ACTORS_BASELINE");

        // Both versions run at the same time, so that other work on the machine affects them alike.
        var measuringBaseline = folder is null ? null : MeasureVersionAsync("baseline", folder, compared);
        var costs = await MeasureVersionAsync("this commit", publishFolder: null, [.. compared, .. crowds[1..]]);
        if (crowds.Length > 1)
        {
            Console.WriteLine($"{crowds[^1]} people against {crowds[0]}: {costs[^1] / costs[1]:0.00} ×");
        }

        if (measuringBaseline is not null)
        {
            var baseline = await measuringBaseline;
            Console.WriteLine($"first rush against the baseline: {costs[0] / baseline[0]:0.00} ×");
            Console.WriteLine($"second rush against the baseline: {costs[1] / baseline[1]:0.00} ×");
        }
    }

    private static async Task<List<double>> MeasureVersionAsync(string name, string? publishFolder, int[] crowds)
    {
        await using var site = await SignUpSite.StartAsync(publishFolder);
        var costs = new List<double>();
        foreach (var people in crowds)
        {
            costs.Add(await MeasureCrowdAsync(site, name, people));
        }

        return costs;
    }

    private static async Task<double> MeasureCrowdAsync(SignUpSite site, string name, int people)
    {
        var slug = $"rush-{Guid.NewGuid():N}";
        var route = $"/api/campaigns/{slug}";
        var limit = people * PlacesPerHundred / 100;
        await site.SendAsync(HttpMethod.Put, route, new { name = "A free concert", startDate = "2090-06-21" });
        await site.SendAsync(HttpMethod.Put, $"{route}/sign-up", new { isPublished = true, limit });

        var startedAt = Stopwatch.GetTimestamp();
        var cost = await site.MeasureAsync(() => site.SignUpAsync(slug, people)) / people;
        var seconds = Stopwatch.GetElapsedTime(startedAt).TotalSeconds;
        Console.WriteLine($"{name, -11} {people, 5} people in {seconds, 3:0} s, {cost:0.0} ms of CPU each");

        var places = (await site.Staff.GetFromJsonAsync<JsonElement>($"{route}/sign-up")).GetProperty("places");
        var isExact =
            places.GetProperty("tickets").GetInt32() == limit
            && places.GetProperty("waiting").GetInt32() == people - limit;
        return isExact ? cost : throw new InvalidOperationException($"The places are wrong: {places}");
    }
}
