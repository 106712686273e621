using Actors.Api.Auth;

namespace Actors.Tallying.Tests.Api;

public sealed class AttendanceExportLimitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Export_WhileOneCallerKeepsDownloadsOpen_IsServedToOthers()
    {
        await using var api = new TallyApi();
        using var campaign = await api.NewCampaignAsync();
        var service = api.Services.GetRequiredService<AttendanceExportService>();
        var slow = new Caller("slow", "Slow", [TallyScopes.Read]);
        var first = await ExportAsync();
        var second = ExportAsync();

        for (var download = 0; download < 2; download++)
        {
            var export = campaign.StaffClient.GetByteArrayAsync(
                $"/api/campaigns/{campaign.Slug}/attendance.csv".ToUri(),
                Cancellation
            );
            Assert.NotEmpty(await export.WaitAsync(Poll.Timeout, Cancellation));
        }

        Assert.False(second.IsCompleted);
        first.Dispose();
        (await second).Dispose();

        Task<AttendanceFile> ExportAsync() =>
            service.ExportAttendanceAsync(slow, campaign.Slug, new AttendeeQuery(), Language.English, Cancellation);
    }

    [Fact]
    public async Task Export_WhileOthersAreOpen_IsQueuedOrRefusedUntilTheyAreDisposed()
    {
        await using var api = new TallyApi();
        using var campaign = await api.NewCampaignAsync();
        var uri = $"/api/campaigns/{campaign.Slug}/attendance.csv".ToUri();
        var store = api.Services.GetRequiredService<AttendanceStore>();
        var limiter = api.Services.GetRequiredService<AttendanceExportLimiter>();
        var filter = new AttendeeFilter(EntryRules.CreateDefault("UTC"), DateTimeOffset.UnixEpoch);
        var exports = Enumerable
            .Range(0, AttendanceExportLimiter.MaxRunning + AttendanceExportLimiter.MaxQueued)
            .Select(index => new Caller($"caller-{index}", "", []))
            .Select(caller =>
                AttendanceFile.CreateAsync(
                    store,
                    limiter,
                    caller,
                    campaign.Slug,
                    filter,
                    Language.English,
                    Cancellation
                )
            )
            .ToList();
        await Task.WhenAll(exports.Take(AttendanceExportLimiter.MaxRunning));

        using var refused = await campaign.StaffClient.GetAsync(uri, Cancellation);
        await refused.ShouldBeProblemAsync(HttpStatusCode.ServiceUnavailable, "busy");

        foreach (var export in exports)
        {
            (await export.WaitAsync(Poll.Timeout, Cancellation)).Dispose();
        }

        // The last of these downloads can start only if an earlier one has released its lease.
        for (var download = 0; download <= AttendanceExportLimiter.MaxRunning; download++)
        {
            Assert.NotEmpty(await campaign.StaffClient.GetByteArrayAsync(uri, Cancellation));
        }
    }
}
