using Actors.Jobs;
using Actors.Operations;
using Actors.Privacy;
using Actors.Silo.Telemetry;
using Microsoft.Extensions.Hosting;

namespace Actors.Platform.Tests.Privacy;

/// <summary>Plants a marker in every personal field, moves the clock three years ahead, and searches.</summary>
[Slow]
public sealed class RetentionMarkerTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Retention_ThreeYearsLater_LeavesOnlyTheValidTicket()
    {
        var clock = new OffsetClock();
        await using var scenario = await MarkerScenario.StartAsync();
        await using var server = await ApiServer.StartAsync(clock.AddTo, scenario.ApiSettings);
        await scenario.PlantAsync(server.BaseAddress, ReadAsync, isPostgres: false);
        var counts = await scenario.ReadCountsAsync();
        await scenario.StopActivityAsync();

        // Stopping writes the audit log's pending summaries, which the jump in time would otherwise date too late.
        await server.RestartAsync(scenario.ApiSettings);
        clock.Offset = TimeSpan.FromDays(3 * 366);

        // Staff are warned before an event is anonymised, however overdue it is.
        await RunJobsAsync(server);
        var warned = await ReadAsync();
        Assert.Contains("tally_certificate", warned.Find(scenario.Ada.Mark("ticketname")).Select(hit => hit.Place));

        clock.Offset += TimeSpan.FromDays(15);
        await RunJobsAsync(server);
        await scenario.WaitForErasuresAsync();

        clock.Offset += TimeSpan.FromDays(16);
        await RunJobsAsync(server);
        await scenario.WaitForErasuresAsync();
        await RunDailyScrubAsync(server, clock);

        var data = await ReadAsync();

        // Mask the log as the console formatters do, because Orleans names the grain when it warns of a slow turn.
        data.Add("log", server.Services.GetRequiredService<SecretMasker>().MaskSecrets(server.Log));
        MarkerAssert.Gone(data, scenario.Ada, scenario.Grace, scenario.Volunteer);
        MarkerAssert.Kept(data, scenario.Subscriber);
        MarkerAssert.NoProblems(
            from place in MarkerAssert.ListPlaces(StorageKind.Deleted, isPostgres: false)
            where data.CountRows(place) > 0
            select $"{place} still has rows."
        );
        Assert.Equal(counts, await scenario.ReadCountsAsync());

        Task<StoredData> ReadAsync() => StoredData.ReadDataFolderAsync(server.DataPath);
    }

    /// <summary>
    /// Confirms the date and runs every job once, because their timers are on real time. Erasures run anyway.
    /// </summary>
    private static async Task RunJobsAsync(ApiServer server)
    {
        await server.Services.GetRequiredService<DateGuard>().ConfirmAsync(Cancellation);
        var jobs = server.Services.GetServices<IHostedService>().OfType<ClusterJob>();
        foreach (var job in jobs.Where(candidate => candidate is not ErasureJob))
        {
            await job.RunNowAsync();
        }
    }

    private static async Task RunDailyScrubAsync(ApiServer server, OffsetClock clock)
    {
        var job = server.Services.GetServices<IHostedService>().OfType<StorageScrubJob>().Single();
        var runs = server.Services.GetRequiredService<JobRunStore>();
        var dueAt = clock.GetUtcNow().AddDays(1);
        clock.Offset += TimeSpan.FromDays(2);
        await Eventually.TrueAsync(async () =>
        {
            await job.ScrubIfDueAsync(Cancellation);
            return await runs.FindLastRunAsync(nameof(StorageScrubJob), Cancellation) > dueAt;
        });
    }
}
