namespace Actors.Bench.Tallying;

/// <summary>
/// Measures how long a reader takes to download the last 10,000 events and the whole scan log, at several log sizes.
/// The baseline is a stub server that returns the same amount of data in the same number of responses.
/// </summary>
internal static class CatchUp
{
    private const int BatchSize = 1_000;
    private const int MissedEventCount = 10_000;
    private const int Rounds = 5;
    private static readonly int[] s_logSizes = [1_000, 10_000, 30_000, 100_000];

    public static async Task RunAsync()
    {
        await using var door = await TallyBenchFixture.StartAsync(10);
        await using var bare = await StubServer.StartAsync();
        using var bareClient = new HttpClient { BaseAddress = bare.Address };
        var certificates = await door.CreateCertificatesAsync(1_000);
        var cursors = new List<string> { "" };
        Console.WriteLine(
            $"{"events in the log", 18} {"sync of 1,000, ms", 20} {"last 10,000, ms", 16} {"requests", 9} "
                + $"{"bytes", 11} {"bare, ms", 9} {"all, ms", 9} {"per 1,000", 10} {"database, bytes per event", 26}"
        );
        foreach (var size in s_logSizes)
        {
            var appends = new LatencySamples();
            while ((cursors.Count - 1) * BatchSize < size)
            {
                var started = Stopwatch.GetTimestamp();
                cursors.Add(
                    await PostScansAsync(
                        door,
                        door.Readers[cursors.Count % door.Readers.Length],
                        certificates,
                        cursors[^1]
                    )
                );
                appends.AddElapsedSince(started);
            }

            var (last, all, bareResponses) = (new LatencySamples(), new LatencySamples(), new LatencySamples());
            DownloadTotals fetched = new(0, 0, 0);
            for (var round = 0; round < Rounds; round++)
            {
                var started = Stopwatch.GetTimestamp();
                fetched = await DownloadScanLogAsync(
                    door,
                    cursors[Math.Max(0, cursors.Count - 1 - MissedEventCount / BatchSize)]
                );
                last.AddElapsedSince(started);
                started = Stopwatch.GetTimestamp();
                for (var request = 0; request < fetched.Requests; request++)
                {
                    using var body = new StringContent("{}", Encoding.UTF8, "application/json");
                    using var response = await bareClient.PostAsync(
                        new Uri($"/bytes/{fetched.Bytes / fetched.Requests}", UriKind.Relative),
                        body
                    );
                    using var read = JsonDocument.Parse(await response.Content.ReadAsByteArrayAsync());
                }

                bareResponses.AddElapsedSince(started);
            }

            var begun = Stopwatch.GetTimestamp();
            var whole = await DownloadScanLogAsync(door, "");
            all.AddElapsedSince(begun);
            if (whole.Events != size || fetched.Events != Math.Min(size, MissedEventCount))
            {
                throw new InvalidOperationException(
                    $"Fetched {whole.Events} of {size} events in full, and {fetched.Events} in the catch-up."
                );
            }

            var database = new FileInfo(Path.Combine(door.Api.DataPath, "actors.db")).Length;
            Console.WriteLine(
                $"{size, 18:N0} {appends.Percentile(0.5), 20:0.0} {last.Percentile(0.5), 16:0} "
                    + $"{fetched.Requests, 9} {fetched.Bytes, 11:N0} {bareResponses.Percentile(0.5), 9:0} "
                    + $"{all.Percentile(0.5), 9:0} {all.Percentile(0.5) * BatchSize / size, 10:0.0} "
                    + $"{(double)database / size, 26:0}"
            );
        }
    }

    /// <summary>Posts a batch of scans and returns the sync cursor from the response.</summary>
    private static async Task<string> PostScansAsync(
        TallyBenchFixture door,
        string reader,
        Guid[] certificates,
        string since
    )
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
        var rows = string.Join(
            ',',
            Enumerable
                .Range(0, BatchSize)
                .Select(i =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $$"""{"certificate":"{{certificates[i % certificates.Length]}}","event":"{{Guid.NewGuid()}}","timestamp":{{now}}}"""
                    )
                )
        );
        var (data, _) = await SyncAsync(
            door,
            reader,
            $$"""{"limit":{{BatchSize}},"since":"{{since}}","events":[{{rows}}]}"""
        );
        using (data)
        {
            return GetData(data).GetProperty("timestamp").GetString()!;
        }
    }

    private static async Task<DownloadTotals> DownloadScanLogAsync(TallyBenchFixture door, string since)
    {
        var (events, bytes, requests) = (0, 0L, 0);
        for (var more = true; more; requests++)
        {
            var (response, length) = await SyncAsync(
                door,
                door.Readers[0],
                $$"""{"limit":1000,"since":"{{since}}","events":[]}"""
            );
            using (response)
            {
                var data = GetData(response);
                events += data.GetProperty("events").GetArrayLength();
                bytes += length;
                more = data.GetProperty("more").GetBoolean();
                since = data.GetProperty("timestamp").GetString()!;
            }
        }

        return new(events, bytes, requests);
    }

    private static async Task<(JsonDocument Response, int Bytes)> SyncAsync(
        TallyBenchFixture door,
        string reader,
        string json
    )
    {
        using var body = new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await door.Client.PostAsync(new Uri($"/pointage/?uuid={reader}", UriKind.Relative), body);
        response.EnsureSuccessStatusCode();
        var bytes = await response.Content.ReadAsByteArrayAsync();
        return (JsonDocument.Parse(bytes), bytes.Length);
    }

    private static JsonElement GetData(JsonDocument response) => response.RootElement.GetProperty("data");

    private sealed record DownloadTotals(int Events, long Bytes, int Requests);
}
