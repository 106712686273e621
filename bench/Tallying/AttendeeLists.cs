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
        "sort=surname",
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
        await MeasureRequestAsync(door, "first page, requested as the import ends", "certificates");
        await MeasureAsync(door, "a scan of every ticket", () => Task.Run(() => ScanAll(door, certificates)));
        await MeasureRequestAsync(door, "first page, requested as the scans end", "certificates");
        await door.RestartAsync();
        await MeasureRequestAsync(door, "first page after a restart", "certificates");
        foreach (var query in s_queries)
        {
            await MeasureRequestAsync(door, query, $"certificates?{query}");
        }

        await MeasureRequestAsync(door, "totals", "attendance");
        await MeasureRequestAsync(door, "export as a workbook", "attendance.xlsx");
        var csv = await MeasureRequestAsync(door, "export as CSV", "attendance.csv");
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
            var rows = batch.Select(id => new
            {
                id,
                data = new { name = $"Ada {Random.Shared.Next():x8}" },
                metadata = new { email = $"{Random.Shared.Next():x8}@example.org" },
            });
            using var response = await door.Client.PostAsJsonAsync($"{CampaignPath}/certificates/batch", rows);
            response.EnsureSuccessStatusCode();
        }
    }

    private static void ScanAll(TallyBenchFixture door, Guid[] certificates)
    {
        using var load = new TallyLoad(door);
        var next = -1;
        _ = load.MeasureSyncs(ScanBatchSize, TimeSpan.MaxValue, certificates.Length, _ =>
            certificates[Interlocked.Increment(ref next)]
        );
    }

    /// <summary>
    /// Measures a request for a route of the campaign. It retries while the attendee list is being updated, and prints
    /// how many 503 responses the measured time includes.
    /// </summary>
    private static async Task<byte[]> MeasureRequestAsync(TallyBenchFixture door, string label, string route)
    {
        byte[] body = [];
        var unavailableCount = 0;
        await MeasureAsync(door, label, GetWithRetriesAsync);
        if (unavailableCount > 0)
        {
            Console.WriteLine($"  503 responses before it succeeded: {unavailableCount:N0}");
        }

        return body;

        async Task GetWithRetriesAsync()
        {
            while (true)
            {
                using var response = await door.Client.GetAsync($"{CampaignPath}/{route}");
                if (response.StatusCode != HttpStatusCode.ServiceUnavailable)
                {
                    body = await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
                    return;
                }

                unavailableCount++;
            }
        }
    }
}
