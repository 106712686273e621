namespace Actors.Bench.Tallying;

/// <summary>Erases a campaign with 100,000 tickets, and measures the scans of another campaign meanwhile.</summary>
internal static class EventDeletion
{
    private const string Slug = TallyBenchFixture.CampaignSlug;
    private const int OtherTicketCount = 5_000;
    private static readonly TimeSpan s_restDuration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_scanInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);

    public static async Task RunAsync(string[] arguments)
    {
        await using var stadium = await StadiumCampaign.CreateAsync(publishFolder: null);
        await using var door = await stadium.CreateOtherCampaignAsync();
        var tickets = await door.CreateCertificatesAsync(OtherTicketCount);
        Console.WriteLine(
            $"{"", -14} {"duration, s", 12} {"scans", 7} {"failed", 7} {"p50, ms", 8} {"p99, ms", 8} {"max, ms", 8}"
        );
        await MeasureAsync("at rest", door, tickets, () => Task.Delay(s_restDuration, TimeProvider.System));
        if (arguments is ["anonymise"])
        {
            await MeasureAsync("anonymisation", door, tickets, () => AnonymiseAsync(door.Client));
        }

        await MeasureAsync("deletion", door, tickets, () => DeleteAsync(door.Client));
    }

    private static async Task AnonymiseAsync(HttpClient client)
    {
        using var response = await client.PostAsJsonAsync($"/api/campaigns/{Slug}/anonymise", new { confirm = Slug });
        response.EnsureSuccessStatusCode();
        await WaitForStageAsync(client, "anonymised");
    }

    private static async Task DeleteAsync(HttpClient client)
    {
        using var response = await client.DeleteAsync(
            new Uri($"/api/campaigns/{Slug}?confirm={Slug}", UriKind.Relative)
        );
        response.EnsureSuccessStatusCode();
        await WaitForStageAsync(client, "deleted");
    }

    private static async Task WaitForStageAsync(HttpClient client, string finalStage)
    {
        while (true)
        {
            var lifecycle = await client.GetFromJsonAsync<JsonElement>($"/api/campaigns/{Slug}/lifecycle");
            if (lifecycle.GetProperty("stage").GetString() == finalStage)
            {
                return;
            }

            await Task.Delay(s_pollInterval, TimeProvider.System);
        }
    }

    private static async Task MeasureAsync(string label, TallyBenchFixture door, Guid[] tickets, Func<Task> action)
    {
        var latencies = new LatencySamples();
        var startedAt = Stopwatch.GetTimestamp();
        var running = action();
        var failures = await Task.WhenAll(door.Readers.Select(ScanUntilDoneAsync));
        await running;
        Console.WriteLine(
            $"{label, -14} {Stopwatch.GetElapsedTime(startedAt).TotalSeconds, 12:0.0} {latencies.Count, 7} "
                + $"{failures.Sum(), 7} {latencies.Percentile(0.5), 8:0.0} {latencies.Percentile(0.99), 8:0.0} "
                + $"{latencies.Percentile(1), 8:0.0}"
        );
        if (failures.Sum() > 0)
        {
            Environment.ExitCode = 1;
        }

        async Task<int> ScanUntilDoneAsync(string reader)
        {
            var failed = 0;
            while (!running.IsCompleted)
            {
                var sentAt = Stopwatch.GetTimestamp();
                var isDecided = await TryScanAsync(door.Client, reader, tickets[Random.Shared.Next(tickets.Length)]);
                latencies.AddElapsedSince(sentAt);
                failed += isDecided ? 0 : 1;
                await Task.Delay(s_scanInterval, TimeProvider.System);
            }

            return failed;
        }
    }

    private static async Task<bool> TryScanAsync(HttpClient client, string reader, Guid certificate)
    {
        var scan = new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1_000.0,
            answer = "ask",
        };

        // Like a real page, which receives the other scans through pushes, ask for at most one in the response.
        var body = new { events = new[] { scan }, limit = 1 };
        using var response = await client.PostAsJsonAsync($"/pointage/?uuid={reader}", body);
        var text = await response.Content.ReadAsStringAsync();
        return response.IsSuccessStatusCode && !text.Contains("\"unconfirmed\"", StringComparison.Ordinal);
    }
}
