using System.Net;

namespace Actors.Bench.Tallying;

/// <summary>
/// Measures the attendee list and the attendance export of a large campaign in which every attendee checks in. Names
/// are random, so that their order is unrelated to the order in which the certificates are stored.
/// </summary>
internal static class AttendeeLists
{
    private const string CampaignPath = $"/api/campaigns/{TallyBenchFixture.CampaignSlug}";
    private const int ImportBatchSize = 10_000;
    private const int ScanBatchSize = 100;

    private static readonly string[] s_queries =
    [
        "sort=name&descending=true",
        "sort=status",
        "sort=firstEntry&descending=true",
        "status=came",
        "status=left",
        "search=nobody",
    ];

    public static async Task RunAsync(string[] arguments)
    {
        var usesPostgres = arguments is [.., "postgres"];
        var numbers = usesPostgres ? arguments[..^1] : arguments;
        int[] sizes = numbers is [] ? [50_000, 200_000] : Array.ConvertAll(numbers, int.Parse);
        Console.WriteLine($"{"", -50} {"ms", 8} {"API CPU, ms", 12} {"API read, MB", 13}");
        foreach (var size in sizes)
        {
            await using var door = usesPostgres
                ? await TallyBenchFixture.StartOnPostgresAsync(readerCount: 10)
                : await TallyBenchFixture.StartAsync(readerCount: 10);
            await MeasureCampaignAsync(door, size);
        }
    }

    private static async Task MeasureCampaignAsync(TallyBenchFixture door, int size)
    {
        var certificates = Enumerable.Range(0, size).Select(_ => Guid.NewGuid()).ToArray();
        await MeasureAsync(door, $"import of {size:N0} tickets", () => ImportAsync(door, certificates));
        await MeasureAsync(door, "first page, requested as the import ends", () => GetAsync(door, "certificates"));
        await MeasureAsync(door, "a scan of every ticket", () => Task.Run(() => ScanAll(door, certificates)));
        await MeasureAsync(door, "first page, requested as the scans end", () => GetAsync(door, "certificates"));
        await door.RestartAsync();
        await MeasureAsync(door, "first page after a restart", () => GetAsync(door, "certificates"));
        foreach (var query in s_queries)
        {
            await MeasureAsync(door, query, () => GetAsync(door, $"certificates?{query}"));
        }

        await MeasureAsync(door, "totals", () => GetAsync(door, "attendance"));
        await MeasureAsync(door, "export as a workbook", () => GetAsync(door, "attendance.xlsx"));
        byte[] csv = [];
        await MeasureAsync(door, "export as CSV", async () => csv = await GetAsync(door, "attendance.csv"));
        Console.WriteLine($"the CSV file has {csv.AsSpan().Count((byte)'\n') - 1:N0} attendees");
    }

    private static async Task MeasureAsync(TallyBenchFixture door, string label, Func<Task> action)
    {
        var before = ProcessUsage.Read(door.Api.ProcessId);
        var startedAt = Stopwatch.GetTimestamp();
        await action();
        var elapsed = Stopwatch.GetElapsedTime(startedAt);
        var used = ProcessUsage.Read(door.Api.ProcessId).Since(before);
        Console.WriteLine(
            $"{label, -50} {elapsed.TotalMilliseconds, 8:0} {used.CpuTime.TotalMilliseconds, 12:0} "
                + $"{used.BytesRead / 1e6, 13:0}"
        );
    }

    private static async Task ImportAsync(TallyBenchFixture door, Guid[] certificates)
    {
        foreach (var batch in certificates.Chunk(ImportBatchSize))
        {
            var rows = batch.Select(uuid => new
            {
                uuid,
                data = new { name = $"Ada {Random.Shared.Next():x8}" },
                metadata = new { email = $"{Random.Shared.Next():x8}@example.org" },
            });
            using var response = await door.Client.PostAsJsonAsync($"{CampaignPath}/certificates", rows);
            response.EnsureSuccessStatusCode();
        }
    }

    private static void ScanAll(TallyBenchFixture door, Guid[] certificates)
    {
        using var load = new TallyLoad(door);
        var next = -1;
        _ = load.MeasureSyncs("scans", ScanBatchSize, TimeSpan.MaxValue, certificates.Length, _ =>
            certificates[Interlocked.Increment(ref next)]
        );
    }

    /// <summary>Requests a route of the campaign, and retries while the attendee list is being updated.</summary>
    private static async Task<byte[]> GetAsync(TallyBenchFixture door, string route)
    {
        while (true)
        {
            using var response = await door.Client.GetAsync($"{CampaignPath}/{route}");
            if (response.StatusCode != HttpStatusCode.ServiceUnavailable)
            {
                return await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
            }
        }
    }
}
