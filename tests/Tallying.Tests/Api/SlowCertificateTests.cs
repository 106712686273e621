using Microsoft.Data.Sqlite;

namespace Actors.Tallying.Tests.Api;

public sealed class SlowCertificateTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Simulates a slow certificate grain, such as one on a silo that has just started, by locking the database.
    /// </summary>
    [Fact]
    public async Task Scan_WhenTheCertificateGrainRespondsAfterTheTimeout_StillReturnsItsOutcome()
    {
        var clock = new TriggerClock();
        await using var server = await ApiServer.StartAsync(
            services => services.AddSingleton<TimeProvider>(clock),
            "--Tally:CallTimeout",
            "00:00:44"
        );
        using var client = server.CreateClient();
        var (reader, certificate) = (Guid.NewGuid(), Guid.NewGuid().ToString());
        (await client.PutAsJsonAsync("/api/campaigns/fair", new { name = "Fair" }, Cancellation))
            .EnsureSuccessStatusCode()
            .Dispose();
        await PostAsync($"/qrcode/fair/save-reader/{reader}", new { enable_tallying = true });
        await PostAsync($"/qrcode/fair/save-certificate/{certificate}", new { data = new { name = "Ada" } });
        Assert.Equal("first", await ScanAsync());

        var logLength = server.Log.Length;
        Task<string?> scanning;
        await using (
            var database = new SqliteConnection(
                $"Data Source={Path.Combine(server.DataPath, "actors.db")};Pooling=false"
            )
        )
        {
            await database.OpenAsync(Cancellation);
            await using var writing = await database.BeginTransactionAsync(Cancellation);

            // Ignore the timers that already exist. One of them could match the delay below and be fired by mistake.
            clock.IgnoreExistingTimers();
            scanning = ScanAsync();
            // Make the 44-second Tally:CallTimeout expire now.
            await clock.FireTimersAsync(due => due == TimeSpan.FromSeconds(44));
            await Eventually.TrueAsync(() =>
                server.Log[logLength..].Contains("did not decide", StringComparison.Ordinal)
            );
        }

        Assert.Equal("duplicate", await scanning);

        async Task<JsonNode> PostAsync(string path, object body) =>
            await TallyCampaign.ReadDataAsync(await client.PostAsJsonAsync(path, body, Cancellation));

        async Task<string?> ScanAsync()
        {
            var data = await PostAsync(
                $"/pointage/?uuid={reader}",
                new { events = new[] { TallyCampaign.CreateScan(certificate) } }
            );
            return (string?)data["outcomes"]!.AsObject().Single().Value!["outcome"];
        }
    }
}
