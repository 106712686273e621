using Actors.Bench.Tallying;

namespace Actors.Bench.Gossip;

/// <summary>
/// The baseline for <see cref="DoubleEntry"/>: measures how quickly readers that poll learn of a conflict. Like
/// Passerelle's page, each reader sends its new scans and fetches the other readers' scans every 10 s.
/// </summary>
internal static class DoubleEntryPollingBaseline
{
    private const int ReaderPairCount = 60;
    private static readonly TimeSpan s_pollPeriod = TimeSpan.FromSeconds(10);

    public static async Task RunAsync(ApiProcess api)
    {
        using var client = api.CreateClient();
        (
            await client.PutAsJsonAsync($"/api/campaigns/{TallyBenchFixture.CampaignSlug}", new { name = "Bench" })
        ).EnsureSuccessStatusCode();
        var certificates = Enumerable.Range(0, ReaderPairCount).Select(_ => Guid.NewGuid()).ToArray();
        using var saved = await client.PostAsJsonAsync(
            $"/api/campaigns/{TallyBenchFixture.CampaignSlug}/certificates/batch",
            certificates.Select(id => new { id, data = new { name = "Ada" } })
        );
        saved.EnsureSuccessStatusCode();
        DoubleEntry.PrintLatencies(
            $"every reader polls every 10 s: known to both, {ReaderPairCount} pairs",
            await Task.WhenAll(certificates.Select(certificate => MeasureAsync(client, certificate)))
        );
    }

    private static async Task<double> MeasureAsync(HttpClient client, Guid certificate)
    {
        var readers = new[] { Guid.NewGuid(), Guid.NewGuid() };
        foreach (var reader in readers)
        {
            (
                await client.PostAsJsonAsync(
                    $"/qrcode/{TallyBenchFixture.CampaignSlug}/save-reader/{reader}",
                    new { name = "Door", tally = true }
                )
            ).EnsureSuccessStatusCode();
        }

        // Start timing at the moment when both readers come back online. Each then polls on its own schedule.
        var back = TimeProvider.System.GetTimestamp();
        var since = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() - 1;
        await Task.WhenAll(
            readers.Select(reader => PollUntilOtherReadersScanArrivesAsync(client, reader, certificate, since))
        );
        return TimeProvider.System.GetElapsedTime(back).TotalMilliseconds;
    }

    private static async Task PollUntilOtherReadersScanArrivesAsync(
        HttpClient client,
        Guid reader,
        Guid certificate,
        long cursor
    )
    {
        await Task.Delay(s_pollPeriod * Random.Shared.NextDouble(), TimeProvider.System);
        object[] events =
        [
            new
            {
                certificate,
                @event = Guid.NewGuid(),
                timestamp = cursor - 60,
            },
        ];
        object since = cursor;
        using var timer = new PeriodicTimer(s_pollPeriod);
        do
        {
            using var response = await client.PostAsJsonAsync($"/pointage/?uuid={reader}", new { events, since });
            response.EnsureSuccessStatusCode();
            var data = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("data");
            if (
                data.GetProperty("events")
                    .EnumerateArray()
                    .Any(row =>
                        row.GetProperty("certificate").GetGuid() == certificate
                        && row.GetProperty("reader").GetGuid() != reader
                    )
            )
            {
                return;
            }

            events = [];
            since = data.GetProperty("timestamp").Clone();
        } while (await timer.WaitForNextTickAsync());
    }
}
