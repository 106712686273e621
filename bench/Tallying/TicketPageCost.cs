namespace Actors.Bench.Tallying;

/// <summary>
/// Measures the CPU time of an attendee's ticket page. If <c>ACTORS_BASELINE</c> names the published programs of
/// another commit, the two versions take turns.
/// </summary>
internal sealed class TicketPageCost(string name, TallyBenchFixture fixture)
{
    private const int TicketCount = 100;
    private const int PagesPerRound = 2_000;
    private const int WarmUpRounds = 3;
    private const int Rounds = 5;

    private readonly List<string> _pages = [];
    private readonly List<double> _microseconds = [];

    public static async Task RunAsync()
    {
        await using var current = await TallyBenchFixture.StartAsync(readerCount: 1);
        await using var baseline = Environment.GetEnvironmentVariable("ACTORS_BASELINE") is { } folder
            ? await TallyBenchFixture.StartAsync(readerCount: 1, folder)
            : null;
        List<TicketPageCost> versions = [new("this commit", current)];
        if (baseline is not null)
        {
            versions.Add(new("baseline", baseline));
        }

        await Task.WhenAll(versions.Select(version => version.CreateTicketsAsync()));
        for (var round = 0; round < WarmUpRounds + Rounds; round++)
        {
            foreach (var version in versions)
            {
                await version.MeasureAsync();
            }
        }

        versions.ForEach(version => version.Print());
    }

    private async Task CreateTicketsAsync()
    {
        foreach (var id in await fixture.CreateCertificatesAsync(TicketCount))
        {
            var ticket = await fixture.Client.GetFromJsonAsync<JsonElement>(
                $"/api/campaigns/{TallyBenchFixture.CampaignSlug}/certificates/{id}"
            );
            _pages.Add(ticket.GetProperty("ticketUrl").GetString()!);
        }
    }

    private async Task MeasureAsync()
    {
        using var visitor = new HttpClient();
        var before = ProcessUsage.Read(fixture.Api.ProcessId);
        await Parallel.ForAsync(0, PagesPerRound, async (index, cancellationToken) =>
            await visitor.GetByteArrayAsync(_pages[index % TicketCount], cancellationToken)
        );
        var used = ProcessUsage.Read(fixture.Api.ProcessId).Since(before);
        _microseconds.Add(used.CpuTime.TotalMicroseconds / PagesPerRound);
    }

    private void Print()
    {
        var sorted = _microseconds.Skip(WarmUpRounds).Order().ToList();
        Console.WriteLine($"{name, -12} {sorted[Rounds / 2]:0} µs CPU per page ({sorted[0]:0} to {sorted[^1]:0})");
    }
}
