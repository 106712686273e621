using System.Net;

namespace Actors.Bench.Tallying;

/// <summary>
/// Measures what an import costs on SQLite, from a new process until the attendee list is complete. If
/// <c>ACTORS_BASELINE</c> names the published programs of another commit, they are measured too.
/// </summary>
internal static class ImportCost
{
    private const string CampaignPath = $"/api/campaigns/{TallyBenchFixture.CampaignSlug}";

    public static async Task RunAsync(string[] arguments)
    {
        var rows = arguments is [var count, ..] ? int.Parse(count, CultureInfo.InvariantCulture) : 100_000;
        foreach (var variant in arguments.Skip(1).DefaultIfEmpty("file"))
        {
            await MeasureAsync(publishFolder: null, rows, variant);
            if (Environment.GetEnvironmentVariable("ACTORS_BASELINE") is { } baseline)
            {
                await MeasureAsync(baseline, rows, variant);
            }
        }
    }

    private static async Task MeasureAsync(string? publishFolder, int rows, string variant)
    {
        await using var door = await TallyBenchFixture.StartAsync(readerCount: 1, publishFolder);
        using var client = door.Api.CreateClient();
        client.Timeout = Timeout.InfiniteTimeSpan;
        var tickets = await door.CreateCertificatesAsync(variant == "scans" ? 1 : 0);
        var route = variant == "batch" ? "certificates/batch" : "import?suggestions=true";
        var file = CreateFile(rows, variant);
        var before = ProcessUsage.Read(door.Api.ProcessId);
        var startedAt = Stopwatch.GetTimestamp();

        var import = ImportAsync(client, route, file, rows + tickets.Length);
        if (tickets is [var ticket])
        {
            Console.WriteLine($"scans during the import: {await ScanAsync(door, ticket, () => import.IsCompleted)}");
        }

        await import;
        var used = ProcessUsage.Read(door.Api.ProcessId).Since(before);
        var elapsed = Stopwatch.GetElapsedTime(startedAt);
        await door.Api.StopAsync();
        var databaseBytes = new FileInfo(Path.Combine(door.Api.DataPath, "actors.db")).Length;
        Console.WriteLine(
            $"{(publishFolder is null ? "this commit" : "baseline")}, {variant} of {file.Length / 1e6:0.0} MB: "
                + $"{elapsed.TotalSeconds:0.0} s, {used.CpuTime.TotalSeconds:0.0} CPU s, "
                + $"{used.BytesWritten / 1e6:0} MB written, database {databaseBytes / 1e6:0} MB"
        );
    }

    private static string CreateFile(int rows, string variant)
    {
        var header = variant switch
        {
            "file" or "scans" => "First name,Last name,Email,Ticket type,Ticket #",
            "barcodes" => "First name,Last name,Email,Ticket type,Barcode",
            "batch" => "data.first_name,data.last_name,metadata.email,data.category,metadata.reference",
            _ => throw new ArgumentException($"Unknown variant: {variant}.", nameof(variant)),
        };
        var random = new Random(1);
        return string.Join('\n', Enumerable.Range(0, rows).Select(CreateRow).Prepend(header));

        string CreateRow(int index)
        {
            var given = CreateWord(7);
            var surname = CreateWord(9);
            return $"{given},{surname},{given}.{surname}@example.org,Day {(index % 3) + 1},{CreateWord(15)}";
        }

        string CreateWord(int length) => random.GetString("abcdefghijklmnopqrstuvwxyz", length);
    }

    private static async Task ImportAsync(HttpClient client, string route, string file, int expectedTotal)
    {
        using var content = new StringContent(file, Encoding.UTF8, "text/csv");
        using var imported = await client.PostAsync($"{CampaignPath}/{route}", content);
        imported.EnsureSuccessStatusCode();
        int? total = null;
        while (total is null)
        {
            using var list = await client.GetAsync($"{CampaignPath}/certificates");
            if (list.StatusCode != HttpStatusCode.ServiceUnavailable)
            {
                total = (await list.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("total").GetInt32();
            }
        }

        if (total != expectedTotal)
        {
            throw new InvalidOperationException($"The list has {total} attendees instead of {expectedTotal}.");
        }
    }

    private static async Task<LatencySamples> ScanAsync(TallyBenchFixture door, Guid certificate, Func<bool> isDone)
    {
        var latencies = new LatencySamples();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!isDone() && await timer.WaitForNextTickAsync())
        {
            var timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
            var body = new
            {
                events = new[]
                {
                    new
                    {
                        certificate,
                        @event = Guid.NewGuid(),
                        timestamp,
                    },
                },
                since = timestamp,
            };
            var sentAt = Stopwatch.GetTimestamp();
            using var response = await door.Client.PostAsJsonAsync($"/pointage/?uuid={door.Readers[0]}", body);
            response.EnsureSuccessStatusCode();
            latencies.AddElapsedSince(sentAt);
        }

        return latencies;
    }
}
