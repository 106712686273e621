using Actors.Platform.Tests.Stores;
using Dapper;
using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Releases;

/// <summary>The fixture was written on 8 January 2027, and one of its meetings was erased that day.</summary>
public sealed class MeetingTotalsUpgradeTests
{
    [Theory]
    [InlineData("", "2027-01-08")]
    [InlineData("DELETE FROM erasure", null)]
    [InlineData("DELETE FROM erasure; UPDATE storage_epoch SET started_at = 0", "2026-01-08")]
    [InlineData("DELETE FROM erasure; UPDATE storage_epoch SET started_at = 0", "2026-12-09", 30)]
    public async Task Upgrade_CountsThePastMeetings_AndMarksOnlyAGapThatCanExist(
        string history,
        string? lastGapDay,
        int? configuredDays = null
    )
    {
        var fixture = new Fixture("2.3", Fixture.Embedded);
        using var folder = new TemporaryFolder();
        fixture.UnpackFolder(folder.Path);
        var modules = SiloModules.All.GetSchemas();
        var upgrader = new Upgrader(modules, fixture.Clock) { Secrets = fixture.Secrets };
        SqliteDatabase.Open(folder.Path, modules, exclusive: false, upgrader).Dispose();
        await using var connection = SqliteDatabase.ConnectToBoth(folder.Path);

        if (history.Length > 0)
        {
            await connection.ExecuteAsync($"DELETE FROM data_gap; {history}");
            await MeetingTotalsRebuild.Rebuild.RunAsync(new RebuildTables(connection, Configure(configuredDays)));
        }

        var totals = await connection.QueryAsync<string>(
            "SELECT measure || ' ' || dimension || ' ' || amount FROM total WHERE measure LIKE 'meetings.%' ORDER BY day"
        );
        var gap = await connection.ExecuteScalarAsync<int?>("SELECT last_day FROM data_gap WHERE subject = 'meetings'");
        Assert.Equal(["meetings.unknown visio 1", "meetings.held visio 1", "meetings.cancelled visio 1"], totals);
        Assert.Equal(lastGapDay, gap is { } day ? $"{DateOnly.FromDayNumber(day):O}" : null);
    }

    private static EffectiveSettings Configure(int? days)
    {
        var options = new { KeepFor = TimeSpan.FromDays(days ?? 0) };
        var configuration = new ConfigurationBuilder()
            .AddCommandLine(days is null ? [] : [$"--Bbb:KeepFor={options.KeepFor}"])
            .Build();
        var settings = new EffectiveSettings(configuration);
        settings.Add(
            "Bbb:KeepFor",
            options,
            options.GetType().GetProperties()[0],
            configuration.GetSection("Bbb:KeepFor")
        );
        return settings;
    }
}
