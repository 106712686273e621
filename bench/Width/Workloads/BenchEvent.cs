using Actors.Bench.Tallying;

namespace Actors.Bench.Width.Workloads;

/// <summary>An event with one scanner, for the workloads that need tickets.</summary>
internal sealed class BenchEvent(Installation site, string slug, string reader)
{
    public string Route => $"/api/campaigns/{slug}";

    /// <summary>The scanner's credential.</summary>
    public string Reader => reader;

    public static async Task<BenchEvent> CreateAsync(Installation site, string slug)
    {
        await using var door = await TallyBenchFixture.CreateCampaignAsync(site.Api, slug, readerCount: 1);
        return new(site, slug, door.Readers[0]);
    }

    /// <summary>Imports a spreadsheet, and checks that every row has the outcome.</summary>
    public async Task<JsonElement> ImportAsync(
        Person[] people,
        string outcome,
        string type = "Day",
        bool preview = false
    )
    {
        var result = await site.PostCsvAsync(
            $"{Route}/import?suggestions=true&preview={preview}",
            "First name,Last name,Email,Ticket type,Ticket #",
            people.Select(person => $"{person.GivenName},{person.Surname},{person.Email},{type},{person.Reference}")
        );
        Installation.Expect(result.GetProperty("counts"), outcome, people.Length);
        return result;
    }

    /// <summary>Creates tickets that have the people's IDs.</summary>
    public async Task CreateTicketsAsync(Person[] people)
    {
        var result = await site.PostCsvAsync(
            $"{Route}/certificates/batch",
            "id,data.name,metadata.email,metadata.reference",
            people.Select(person => $"{person.Id},{person.Name},{person.Email},{person.Reference}")
        );
        Installation.Expect(result, "saved", people.Length);
    }

    /// <summary>
    /// Waits until the attendee list is complete, and checks the number of attendees that match a query.
    /// </summary>
    public async Task ExpectAttendeesAsync(int count, string query = "") =>
        Installation.Expect(await site.GetAsync($"{Route}/certificates?limit=1&{query}"), "total", count);

    /// <summary>Uploads one scan for each person, in one request.</summary>
    public Task ScanAsync(params Person[] people)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var events = people.Select(person => CreateScan(person, now));
        return site.PostAsync($"/pointage/?uuid={reader}", new { events, since = now + 60 });
    }

    public static object CreateScan(Person person, long timestamp) =>
        new
        {
            certificate = person.Id,
            @event = Guid.NewGuid(),
            timestamp,
        };

    /// <summary>Scans ten tickets a second during some work, and notes the latencies.</summary>
    public async Task ScanDuringAsync(string name, Person[] people, Func<Task> work)
    {
        var latencies = new LatencySamples();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var working = work();
        while (await timer.WaitForNextTickAsync() && !working.IsCompleted)
        {
            var sentAt = Stopwatch.GetTimestamp();
            await ScanAsync(people[latencies.Count % people.Length]);
            latencies.AddElapsedSince(sentAt);
        }

        await working;
        site.Notes.Add($"scans {name}: median {latencies.Percentile(0.5):0} ms, p95 {latencies.Percentile(0.95):0} ms");
    }
}
