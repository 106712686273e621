using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Faults;

/// <summary>
/// Moves the clock of a real process with libfaketime, and leaves its monotonic clock alone, as NTP does.
/// </summary>
public sealed class WrongClockTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public WrongClockTests() => Prerequisites.Require(Prerequisite.FakeTime);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string OffsetFile => Path.Combine(_folder.Path, "offset");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Scan_AfterTheClockIsSetBack_IsDecidedNowByTheNewestRules()
    {
        await using var town = await StartAsync("+0");
        var ending = await town.IssueTicketAsync(validityEnd: TimeProvider.System.GetUtcNow().AddHours(1));
        var blocked = await town.IssueTicketAsync();
        var fresh = await town.IssueTicketAsync();
        await SetClockAsync(town, "+3h", TimeSpan.FromHours(3));
        await town.Admin.PatchAsync($"{SmallTown.CampaignPath}/certificates/{ending}", new { blocked = true });
        await town.Admin.PatchAsync($"{SmallTown.CampaignPath}/certificates/{ending}", new { blocked = false });
        await town.Admin.PatchAsync($"{SmallTown.CampaignPath}/certificates/{blocked}", new { blocked = true });
        await town.Admin.PutAsync($"{SmallTown.CampaignPath}/zones/main", new { name = "Hall", policy = "unlimited" });
        Assert.Equal("expired", await town.ScanAsync(ending));
        await town.WaitForFindingAsync("a browser or phone says");

        await SetClockAsync(town, "+0", TimeSpan.Zero);

        Assert.Equal("admitted", await town.ScanAsync(await town.IssueTicketAsync()));
        Assert.Equal("admitted", await town.ScanAsync(ending));
        Assert.Equal("blocked", await town.ScanAsync(blocked));
        Assert.Equal("admitted", await town.ScanAsync(fresh));
        await Poll.UntilAsync(async () => await town.ScanAsync(fresh) == "admitted", Cancellation);
        Assert.Null(await town.FindFindingAsync("a browser or phone says"));

        await SetClockAsync(town, "-2h", TimeSpan.FromHours(-2));
        Assert.Equal("admitted", await town.ScanAsync(await town.IssueTicketAsync()));
        await town.WaitForFindingAsync("was set back");
    }

    [Fact]
    public async Task Start_FiveYearsAhead_DeletesNothingUntilTheDateIsConfirmed()
    {
        await using var town = await StartAsync("+0");
        await town.Admin.PutAsync("/api/sample-data", new { });
        var today = TimeProvider.System.GetUtcNow();
        var permit = new
        {
            lastName = "Lovelace",
            starts = $"{today:yyyy-MM-dd}",
            ends = $"{today.AddYears(1):yyyy-MM-dd}",
        };
        await town.Admin.PostAsync("/api/permits", permit);
        await town.Api.StopAsync();
        var before = CountRows(town);
        await File.WriteAllTextAsync(OffsetFile, "+1826d", Cancellation);

        await town.StartAgainAsync();

        // The email follows the first run of every job.
        Assert.Contains(
            "retention and scheduled tasks are paused",
            await town.WaitForAlertAsync(),
            StringComparison.Ordinal
        );
        var after = CountRows(town);
        Assert.Empty(before.Where(table => after[table.Key] < table.Value).Select(table => table.Key));
        using var refused = await town.Admin.Http.PostAsJsonAsync(
            "/api/status/confirm-date",
            new { date = $"{today:yyyy-MM-dd}" },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);

        await town.Admin.PostAsync("/api/status/confirm-date", new { date = $"{today.AddDays(1_826):yyyy-MM-dd}" });

        Assert.Null(await town.FindFindingAsync("are paused"));
        await Poll.UntilAsync(
            () => town.Installation.Query("SELECT what FROM audit_event WHERE what = 'POST /api/staff'").Count == 0,
            Cancellation
        );
    }

    private static Dictionary<string, long> CountRows(SmallTown town) =>
        town
            .Installation.Query("SELECT name FROM main.sqlite_schema WHERE type = 'table'")
            .ToDictionary(
                table => table,
                table =>
                    long.Parse(
                        town.Installation.Query($"SELECT count(*) || '' FROM main.{table}")[0],
                        CultureInfo.InvariantCulture
                    ),
                StringComparer.Ordinal
            );

    private async Task<SmallTown> StartAsync(string offset)
    {
        await File.WriteAllTextAsync(OffsetFile, offset, Cancellation);
        var library = await new Shell().RunAsync("ls /usr/lib/*/faketime/libfaketimeMT.so.1", Cancellation);
        return await SmallTown.StartAsync([
            "env",
            $"LD_PRELOAD={library.Trim()}",
            $"FAKETIME_TIMESTAMP_FILE={OffsetFile}",
            "FAKETIME_CACHE_DURATION=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "FAKETIME_FORCE_MONOTONIC_FIX=0",
        ]);
    }

    private async Task SetClockAsync(SmallTown town, string offset, TimeSpan expected)
    {
        await File.WriteAllTextAsync($"{OffsetFile}.new", offset, Cancellation);
        File.Move($"{OffsetFile}.new", OffsetFile, overwrite: true);
        await Poll.UntilAsync(
            async () =>
            {
                var shown = (DateTimeOffset)(await town.Admin.GetAsync("/api/status"))["at"]!;
                return (shown - TimeProvider.System.GetUtcNow() - expected).Duration() < TimeSpan.FromMinutes(30);
            },
            Cancellation,
            $"the clock is at {offset}"
        );
    }
}
