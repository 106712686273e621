using System.Net;

namespace Actors.Bench.Tallying;

/// <summary>
/// Creates and scans many different tickets in one process with a memory limit, and then watches its memory while it is
/// idle. The tickets are divided among events, whose scanners all stay active.
/// </summary>
internal sealed class TallyMemory(ApiProcess api)
{
    private const int ReadersPerEvent = 10;
    private const int ScansPerRequest = 100;
    private static readonly TimeSpan s_maxScanDuration = TimeSpan.FromHours(1);

    private readonly long _startedAt = Stopwatch.GetTimestamp();

    /// <param name="arguments">
    /// <c>--tickets N</c>, <c>--events N</c>, <c>--limit MEGABYTES</c> and <c>--idle MINUTES</c>.
    /// </param>
    public static async Task RunAsync(string[] arguments)
    {
        var eventCount = GetOption(arguments, "--events", defaultValue: 5);
        var requestsPerEvent = GetOption(arguments, "--tickets", defaultValue: 500_000) / eventCount / ScansPerRequest;
        var ticketsPerEvent = requestsPerEvent * ScansPerRequest;
        using var limit = new MemoryLimit(GetOption(arguments, "--limit", defaultValue: 512));
        Console.WriteLine($"{eventCount} events of {ticketsPerEvent:N0} tickets, {limit.Description}");
        await using var api = await ApiProcess.StartWithLauncherAsync(
            limit.Launcher,
            publishFolder: null,
            CancellationToken.None
        );
        try
        {
            var bench = new TallyMemory(api);
            Console.WriteLine($"{"", -44} {"time, s", 8} {"resident, MB", 13} {"anonymous", 10} {"peak", 6}");
            bench.PrintMemory("started");
            for (var number = 1; number <= eventCount; number++)
            {
                await bench.RunEventAsync(number, ticketsPerEvent);
            }

            await bench.WatchIdleAsync(GetOption(arguments, "--idle", defaultValue: 20));
        }
        catch (Exception exception) when (exception is HttpRequestException or InvalidOperationException or IOException)
        {
            Console.WriteLine($"The run failed: {exception}\n{api.Output}");
            Environment.ExitCode = 1;
        }
    }

    private static int GetOption(string[] arguments, string name, int defaultValue)
    {
        var index = Array.IndexOf(arguments, name);
        return index < 0 ? defaultValue : int.Parse(arguments[index + 1], CultureInfo.InvariantCulture);
    }

    /// <summary>Downloads what a scanner that opens late needs: all tickets with their scans.</summary>
    private static async Task DownloadSnapshotAsync(TallyBenchFixture fixture)
    {
        var address = new Uri($"/pointage/snapshot?uuid={fixture.Readers[0]}", UriKind.Relative);
        while (true)
        {
            // The API answers 503 after 20 seconds, and continues to build the snapshot.
            using var response = await fixture.Client.GetAsync(address, CancellationToken.None);
            if (response.StatusCode != HttpStatusCode.ServiceUnavailable)
            {
                response.EnsureSuccessStatusCode();
                return;
            }
        }
    }

    private async Task RunEventAsync(int number, int ticketCount)
    {
        await using var fixture = await TallyBenchFixture.CreateCampaignAsync(api, $"event-{number}", ReadersPerEvent);
        var tickets = await fixture.CreateCertificatesAsync(ticketCount);
        PrintMemory($"event {number}: created");

        using var load = new TallyLoad(fixture);
        var next = -1;
        var result = load.MeasureSyncs(ScansPerRequest, s_maxScanDuration, ticketCount, _ =>
            tickets[Interlocked.Increment(ref next)]
        );
        PrintMemory($"event {number}: {next + 1:N0} scanned, {result.PerSecond:N0} per second");

        await DownloadSnapshotAsync(fixture);
        PrintMemory($"event {number}: snapshot downloaded");
    }

    private async Task WatchIdleAsync(int minutes)
    {
        for (var minute = 1; minute <= minutes; minute++)
        {
            await Task.Delay(TimeSpan.FromMinutes(1), TimeProvider.System, CancellationToken.None);
            PrintMemory($"idle for {minute} min");
        }

        // This forces a collection, so it comes last.
        Console.WriteLine($"live heap: {await ManagedHeap.MeasureLiveBytesAsync(api.ProcessId) >> 20} MB");
        foreach (var line in api.Output.Split('\n'))
        {
            if (line.Contains("Released unused memory", StringComparison.Ordinal))
            {
                Console.WriteLine(line);
            }
        }
    }

    private void PrintMemory(string label)
    {
        var memory = ProcessMemory.Read(api.ProcessId);
        Console.WriteLine(
            $"{label, -44} {Stopwatch.GetElapsedTime(_startedAt).TotalSeconds, 8:0} {memory.Resident, 13} "
                + $"{memory.Anonymous, 10} {memory.PeakResident, 6}"
        );
    }
}
