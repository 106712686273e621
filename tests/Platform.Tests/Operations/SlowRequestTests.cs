using Actors.Api.Operations;
using Actors.Api.Settings;
using Actors.Operations;
using Microsoft.Data.Sqlite;

namespace Actors.Platform.Tests.Operations;

public sealed class SlowRequestTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Requests_WhileGrainStateIsLocked_AreLoggedAndStayInTheHistoryAfterARestart()
    {
        await using var server = await ApiServer.StartAsync();
        using (var client = server.CreateClient())
        {
            await CreateEventAsync(client, "first");
            server.Services.DetectSlowRequests();
            var waits = server.Services.GetRequiredService<Tables>().DatabaseWaits;
            var file = Path.Combine(server.DataPath, SqliteDatabase.StateFileName);
            Task requests;
            await using (var connection = new SqliteConnection($"Data Source={file};Pooling=false"))
            {
                await connection.OpenAsync(Cancellation);
                await using var locking = await connection.BeginTransactionAsync(Cancellation);
                var lockedAt = WaitPeriod.Now(TimeProvider.System);
                requests = Task.WhenAll(Enumerable.Range(0, 3).Select(i => CreateEventAsync(client, $"lovelace{i}")));
                await Eventually.TrueAsync(() =>
                    waits.ListShared(lockedAt).Exists(wait => wait.Length > TimeSpan.FromSeconds(3))
                );
            }

            await requests;
            await server.Services.WaitForHistoryAsync(client, "The database was the cause");
        }

        var entries = server.Log.Split('\n').Where(line => line.Contains("Slow request", StringComparison.Ordinal));
        Assert.Contains(entries, line => line.Contains("PUT /api/campaigns/{slug}", StringComparison.Ordinal));
        Assert.DoesNotContain(entries, line => line.Contains("lovelace", StringComparison.Ordinal));

        await server.RestartAsync();
        using var later = server.CreateClient();
        var finding = await server.Services.WaitForHistoryAsync(later, "The database was the cause");
        Assert.True((DateTimeOffset)finding["startedAt"]! < (DateTimeOffset)finding["endedAt"]!);
        Assert.Contains("PUT /api/campaigns/{slug}", (string?)finding["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requests_ThatAreLongByDesignOrHaveNoRoute_AreNeverSlow()
    {
        await using var api = new ApiFactory
        {
            ConfigureServices = services =>
                services.Remove(services.Single(service => service.ImplementationType == typeof(SlowRequestReporter))),
        };
        using var client = api.CreateClientWithToken();
        var slow = api.Services.GetRequiredService<SlowRequests>();
        api.Services.GetRequiredService<LimitsOptions>().SlowAfter = TimeSpan.Zero;

        string[] paths = ["/api/meetings.xlsx", "/readyz", "/hubs/readers", "/no/such/page", "/api/tokens"];
        foreach (var path in paths)
        {
            using var response = await client.GetAsync(path.ToUri(), Cancellation);
        }

        using var file = new StringContent("name\nAda");
        using var imported = await client.PostAsync("/api/campaigns/fair/import".ToUri(), file, Cancellation);

        Assert.Equal(["GET /api/tokens/"], slow.Take().Kept.Select(request => request.Operation));
    }

    [Fact]
    public async Task Log_WithThousandsOfSlowRequests_GetsThreeEntries()
    {
        await using var server = await ApiServer.StartAsync(services =>
            services.Remove(services.Single(service => service.ImplementationType == typeof(SlowRequestReporter)))
        );
        var slow = server.Services.GetRequiredService<SlowRequests>();
        var time = new FakeTimeProvider();
        using (var timer = RequestTimer.Start(time))
        {
            time.Advance(TimeSpan.FromSeconds(2));
            timer.Stop();
            for (var i = 0; i < 5_000; i++)
            {
                slow.Add($"GET /{i % 50}", timer);
            }
        }

        using var reporter = ActivatorUtilities.CreateInstance<SlowRequestReporter>(server.Services);
        await reporter.RunNowAsync();

        Assert.Equal(3, server.Log.Split('\n').Count(line => line.Contains("Slow request", StringComparison.Ordinal)));
        var slowness = server.Services.GetRequiredService<SlownessTracker>().Current!;
        Assert.Equal((5_000, 5), (slowness.Count, slowness.Operations.Count));
    }

    [Theory]
    [InlineData(9, false, "The database was the cause: they waited for it 90% of the time.")]
    [InlineData(9, true, "The database was the cause: they waited for it 90% of the time.")]
    [InlineData(1, false, "The database was not the cause: they waited for it 10% of the time.")]
    [InlineData(1, true, "The cause is unknown, because a silo did not respond.")]
    public void Finding_ByTheDatabasesShare_NamesTheCause(int databaseSeconds, bool isIncomplete, string cause)
    {
        var now = DateTimeOffset.UnixEpoch;
        var process = new ProcessInfo("a", ProcessRole.Api, "", "", "", now, now, 0, null, SendsMail: false)
        {
            Slowness = new Slowness(now, now, 5, 2, 10, databaseSeconds, isIncomplete, ["GET /"]),
        };
        var status = new StatusReport(now, [process], GrainsAnswer: true, WriteProblem: null, Stored: null);

        var finding = Assert.Single(new SlownessStatusCheck().Evaluate(status));

        Assert.Equal($"5 requests were slow, and took up to 2 s. {cause}", finding.Message.En);
    }

    [Fact]
    public void Slowness_AfterAPause_StartsAgainAndNeedsThreeRequests()
    {
        var time = new FakeTimeProvider();
        var tracker = new SlownessTracker(time);
        int?[] counts = [AddAfter(0), AddAfter(30), AddAfter(30), AddAfter(30), AddAfter(61)];

        Assert.Equal(new int?[] { null, null, 3, 4, null }, counts);

        int? AddAfter(int seconds)
        {
            time.Advance(TimeSpan.FromSeconds(seconds));
            tracker.Add(new Slowness(time.GetUtcNow(), time.GetUtcNow(), 1, 2, 2, 0, IsIncomplete: false, ["GET /"]));
            return tracker.Current?.Count;
        }
    }

    private static async Task CreateEventAsync(HttpClient client, string slug)
    {
        using var response = await client.PutAsJsonAsync($"/api/campaigns/{slug}", new { name = "Fair" }, Cancellation);
        response.EnsureSuccessStatusCode();
    }
}
