namespace Actors.Bench.Auth;

/// <summary>
/// Revokes a reader at one API process, and measures how soon another API process disconnects the reader's page. Also
/// measures the CPU time that an idle API process spends checking for revocations.
/// </summary>
internal static class Revocation
{
    private const int PageCount = 1_000;
    private const int RevocationCount = 100;
    private static readonly TimeSpan s_idleDuration = TimeSpan.FromSeconds(15);

    public static async Task RunAsync()
    {
        await using var cluster = await ProcessCluster.StartAsync(silos: 1, apis: 2, CancellationToken.None);
        var (office, door) = (cluster.Apis[0].Process, cluster.Apis[1].Process);
        using var staff = office.CreateClient();
        (await staff.PutAsJsonAsync("/api/campaigns/bench", new { name = "Door" })).EnsureSuccessStatusCode();
        Console.WriteLine($"baseline, no page connected: {await MeasureIdleCpuAsync(door):0.0} % of a processor");

        var readers = new List<(Guid Id, HubClient Page)>();
        for (var i = 0; i < PageCount; i++)
        {
            var reader = Guid.NewGuid();
            await SaveReaderAsync(staff, reader, end: null);
            readers.Add(
                (
                    reader,
                    await HubClient.ConnectAsync(
                        new Uri(door.BaseAddress, $"/hubs/readers?reader={reader}"),
                        CancellationToken.None
                    )
                )
            );
        }

        Console.WriteLine(
            $"{PageCount:N0} readers' pages connected: {await MeasureIdleCpuAsync(door):0.0} % of a processor"
        );
        var calls = new LatencySamples();
        var ends = new LatencySamples();
        foreach (var (reader, page) in readers.Take(RevocationCount))
        {
            var begun = Stopwatch.GetTimestamp();
            await SaveReaderAsync(staff, reader, end: "2020-01-01T00:00:00Z");
            calls.AddElapsedSince(begun);
            await WaitForDisconnectAsync(page);
            ends.AddElapsedSince(begun);
        }

        Console.WriteLine($"baseline, the revoking request alone: {calls}");
        Console.WriteLine($"expired readers, time to disconnect: {ends}, longest {ends.Percentile(1):0} ms");

        ends.Clear();
        for (var i = 0; i < RevocationCount; i++)
        {
            using var made = await staff.PostAsJsonAsync("/api/print/terminals", new { name = "Hall" });
            var terminal = await made.Content.ReadFromJsonAsync<JsonElement>();
            await using var kiosk = await HubClient.ConnectAsync(
                new Uri(door.BaseAddress, $"/hubs/terminals?access_token={terminal.GetProperty("token")}"),
                CancellationToken.None
            );
            await kiosk.Events.ReadAsync();
            var begun = Stopwatch.GetTimestamp();
            (
                await staff.DeleteAsync(new Uri($"/api/tokens/{terminal.GetProperty("id")}", UriKind.Relative))
            ).EnsureSuccessStatusCode();
            await WaitForDisconnectAsync(kiosk);
            ends.AddElapsedSince(begun);
        }

        Console.WriteLine($"terminals whose token was revoked: {ends}, longest {ends.Percentile(1):0} ms");
        foreach (var (_, page) in readers)
        {
            await page.DisposeAsync();
        }
    }

    private static async Task<double> MeasureIdleCpuAsync(ApiProcess process)
    {
        await Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System);
        var before = ProcessUsage.Read(process.ProcessId);
        await Task.Delay(s_idleDuration, TimeProvider.System);
        return 100 * (ProcessUsage.Read(process.ProcessId).Since(before).CpuTime / s_idleDuration);
    }

    private static async Task SaveReaderAsync(HttpClient staff, Guid reader, string? end) =>
        (
            await staff.PostAsJsonAsync(
                $"/qrcode/bench/save-reader/{reader}",
                new
                {
                    name = "Door",
                    enable_tallying = true,
                    validity_end = end,
                }
            )
        ).EnsureSuccessStatusCode();

    private static async Task WaitForDisconnectAsync(HubClient page)
    {
        while (await page.Events.WaitToReadAsync())
        {
            page.Events.TryRead(out _);
        }
    }
}
