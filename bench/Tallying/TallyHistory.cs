namespace Actors.Bench.Tallying;

/// <summary>
/// Compares the time for one scan of a new pass and of a pass that has 10,000 scans. One client sends the scans over
/// HTTP and alternates between the two kinds of pass, so that changes in the machine's speed affect both alike.
/// </summary>
internal sealed class TallyHistory(TallyBenchFixture door)
{
    private const int HistoryLength = 10_000;
    private const int UsedPassCount = 20;
    private const int ScansPerPassAndRequest = 20;
    private const int WarmUpRounds = 500;
    private const int MeasuredRounds = 500;
    private const int RestartCount = 3;

    private readonly OrderedDictionary<string, (LatencySamples New, LatencySamples Used)> _latencies = [];

    private string OnlineReader => door.Readers[0];

    /// <summary>Uploads the late scans. It never completes a sync, so its scans keep their old time.</summary>
    private string OfflineReader => door.Readers[1];

    private static double Now => TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;

    public static async Task RunAsync(string[] arguments)
    {
        await using var process = arguments is ["postgres"]
            ? await TallyBenchFixture.StartOnPostgresAsync(readerCount: 2)
            : await TallyBenchFixture.StartAsync(readerCount: 2);
        await using var door = await process.CreateTwoWayCampaignAsync();
        var bench = new TallyHistory(door);
        var used = await door.CreateCertificatesAsync(UsedPassCount);
        await bench.AddHistoryAsync(used, HistoryLength / 2);
        var middleOfHistory = Now;
        await bench.AddHistoryAsync(used, HistoryLength / 2);

        await bench.MeasureActivePassesAsync(used, middleOfHistory, WarmUpRounds);
        bench._latencies.Clear();
        await bench.MeasureActivePassesAsync(used, middleOfHistory, MeasuredRounds);
        for (var restart = 0; restart < RestartCount; restart++)
        {
            await bench.MeasureActivationsAsync(used, process.RestartAsync);
        }

        bench.Print();
    }

    private async Task AddHistoryAsync(Guid[] passes, int scansPerPass)
    {
        for (var done = 0; done < scansPerPass; done += ScansPerPassAndRequest)
        {
            // The API decides a certificate's scans in order of time. It moves times that are before the reader's last
            // sync or in the future, so spread the scans over a millisecond that lies between the two.
            var start = Now + 0.001;
            await Task.Delay(TimeSpan.FromMilliseconds(5), TimeProvider.System);
            var scans =
                from pass in passes
                from index in Enumerable.Range(0, ScansPerPassAndRequest)
                select CreateScan(
                    pass,
                    index % 2 == 0 ? "seen" : "exit",
                    start + (index * 0.001 / ScansPerPassAndRequest)
                );
            await SendAsync(OnlineReader, [.. scans]);
        }
    }

    private async Task MeasureActivePassesAsync(Guid[] used, double lateTime, int rounds)
    {
        var newPasses = await door.CreateCertificatesAsync(rounds);
        for (var round = 0; round < rounds; round++)
        {
            await MeasureVisitAsync(newPasses[round], isUsed: false, lateTime);
            await MeasureVisitAsync(used[round % used.Length], isUsed: true, lateTime);
        }
    }

    private async Task MeasureVisitAsync(Guid pass, bool isUsed, double lateTime)
    {
        await MeasureAsync("entry in order", isUsed, OnlineReader, CreateScan(pass, "seen", Now));
        await MeasureAsync("exit in order", isUsed, OnlineReader, CreateScan(pass, "exit", Now));
        var late = CreateScan(pass, "seen", lateTime) with { Answer = "admitted" };
        await MeasureAsync("late entry", isUsed, OfflineReader, late);
        await MeasureAsync("undo", isUsed, OfflineReader, CreateScan(pass, "undo", Now) with { Related = late.Event });
    }

    private async Task MeasureActivationsAsync(Guid[] used, Func<Task> restart)
    {
        var warmUpPasses = await door.CreateCertificatesAsync(WarmUpRounds);
        var newPasses = await door.CreateCertificatesAsync(used.Length);
        await restart();
        foreach (var pass in warmUpPasses)
        {
            await SendAsync(OnlineReader, [CreateScan(pass, "seen", Now)]);
        }

        const string Label = "first entry after activation";
        foreach (var (newPass, usedPass) in newPasses.Zip(used))
        {
            await MeasureAsync(Label, isUsed: false, OnlineReader, CreateScan(newPass, "seen", Now));
            await MeasureAsync(Label, isUsed: true, OnlineReader, CreateScan(usedPass, "seen", Now));
            await SendAsync(OnlineReader, [CreateScan(usedPass, "exit", Now)]);
        }
    }

    private async Task MeasureAsync(string label, bool isUsed, string reader, UploadedScan scan)
    {
        _latencies.TryAdd(label, (new LatencySamples(), new LatencySamples()));
        var samples = isUsed ? _latencies[label].Used : _latencies[label].New;
        var started = Stopwatch.GetTimestamp();
        await SendAsync(reader, [scan]);
        samples.AddElapsedSince(started);
    }

    /// <exception cref="InvalidDataException">A scan was refused or not confirmed.</exception>
    private async Task SendAsync(string reader, UploadedScan[] events)
    {
        var body = new
        {
            events,
            since = Now.ToString("0.000", CultureInfo.InvariantCulture),
            limit = 1,
            more = reader == OfflineReader,
        };
        var address = new Uri(door.Api.BaseAddress, $"/pointage/?uuid={reader}");
        using var response = await door.Client.PostAsJsonAsync(address, body);
        response.EnsureSuccessStatusCode();
        var json = await response.Content.ReadFromJsonAsync<JsonElement>();
        var outcomes = json.GetProperty("data").GetProperty("outcomes");
        foreach (var scan in events)
        {
            var result = outcomes.GetProperty(scan.Event.ToString());
            var isAccepted =
                scan.Type == "undo"
                    ? result.GetProperty("outcome").GetString() is "undone" or "unchanged"
                    : result.TryGetProperty("answer", out var answer) && answer.GetString() is "admitted" or "left";
            if (!isAccepted)
            {
                throw new InvalidDataException($"The result of {scan} is {result}.");
            }
        }
    }

    private void Print()
    {
        Console.WriteLine($"{"", -30} {"new pass, ms", 17} {"10,000 scans, ms", 17} {"ratio", 8}");
        Console.WriteLine($"{"", -30} {"p50", 8} {"p95", 8} {"p50", 8} {"p95", 8} {"of p50", 8}");
        foreach (var (label, (fresh, used)) in _latencies)
        {
            Console.WriteLine(
                $"{label, -30} {fresh.Percentile(0.5), 8:0.00} {fresh.Percentile(0.95), 8:0.00} "
                    + $"{used.Percentile(0.5), 8:0.00} {used.Percentile(0.95), 8:0.00} "
                    + $"{used.Percentile(0.5) / fresh.Percentile(0.5), 8:0.00}"
            );
        }
    }

    private static UploadedScan CreateScan(Guid pass, string type, double time) =>
        new(pass, Guid.CreateVersion7(), type, time, type == "undo" ? null : "ask");

    private sealed record UploadedScan(
        Guid Certificate,
        Guid Event,
        string Type,
        double Timestamp,
        string? Answer,
        Guid? Related = null
    );
}
