using Actors.Platform.Tests.Stores;
using Dapper;

namespace Actors.SystemTests.Storage;

public sealed class PostgresBackupTests : BackupConformance
{
    [Fact]
    public async Task Restore_FromSqliteToPostgres_KeepsAllData() =>
        await BackupSample.AssertRoundTripAsync(CreateSqliteInstallation(), await CreateInstallationAsync());

    [Fact]
    public async Task Start_OnPostgresBesideEmbeddedRecords_StopsUntilTheyAreMoved()
    {
        var embedded = CreateSqliteInstallation();
        await embedded.RestoreAsync(await BackupSample.CreateBackupAsync());
        var moved = await CreateInstallationAsync() with { Folder = embedded.Folder };

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            ApiProcess.StartAsync(
                Cancellation,
                "--Data:Path",
                moved.Folder,
                "--ConnectionStrings:Actors",
                moved.Database!
            )
        );
        Assert.Contains("actors restore move.backup --planned-move", error.Message, StringComparison.Ordinal);

        await moved.RestoreAsync(await embedded.BackUpAsync(), replace: true);
        await using var services = moved.OpenStorageServices();
        var former = new FormerEmbeddedData(
            new() { Path = moved.Folder },
            new(),
            services.GetServices<ModuleSchema>(),
            TimeProvider.System
        );
        former.ThrowIfNotMoved(services.GetRequiredService<PostgresDatabase>);
        Assert.Single(former.ListRemains());
        Array.ForEach(Directory.GetFiles(moved.Folder, "*.db*"), File.Delete);
        Assert.Empty(former.ListRemains());
    }

    [Fact]
    public async Task Restore_FromPostgresToSqlite_KeepsAllData() =>
        await BackupSample.AssertRoundTripAsync(await CreateInstallationAsync(), CreateSqliteInstallation());

    [Fact]
    public async Task Restore_FromSqliteToPostgresAndBack_KeepsEveryRowOfEveryTable()
    {
        var first = CreateSqliteInstallation();
        var shared = await CreateInstallationAsync();
        var last = CreateSqliteInstallation();
        await using var serving = first.OpenStorageServices();
        await BackupSample.WriteSampleDataAsync(serving, SampleScanLogRows.Create());

        await shared.RestoreAsync(await first.BackUpAsync());
        await last.RestoreAsync(await shared.BackUpAsync());

        Assert.Contains(ReadRows(first), row => row.StartsWith("permit_alert ", StringComparison.Ordinal));
        Assert.Equal(ReadRows(first), ReadRows(last));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restore_OfALogWithACounterPerCampaign_ContinuesAfterEveryCampaign(bool toPostgres)
    {
        var source = await CreateInstallationAsync();
        var target = toPostgres ? await CreateInstallationAsync() : CreateSqliteInstallation();
        await using var serving = source.OpenStorageServices();
        var tables = serving.GetRequiredService<Tables>();
        var log = serving.GetRequiredService<ITallyLog>();
        await log.AppendAsync(SampleScanLogRows.Create());

        // Move the counter ahead of the clock, which would otherwise hide a counter that was lost.
        await tables.WriteAsync("UPDATE log_head SET place = 2 * place WHERE name = 'log:expo'", null, Cancellation);
        var last = await log.AppendAsync(SampleScanLogRows.Create());
        await target.RestoreAsync(await source.BackUpAsync());

        await using var restored = target.OpenStorageServices();
        Assert.Equal(last + 1, await restored.GetRequiredService<ITallyLog>().AppendAsync(SampleScanLogRows.Create()));
    }

    [Fact]
    public async Task Restore_WhenATriggerAltersRows_FailsAndKeepsTheExistingData()
    {
        var backup = await BackupSample.CreateBackupAsync();
        var target = await CreateInstallationAsync();
        await using (var before = target.OpenStorageServices())
        {
            await before.GetRequiredService<SettingStore>().GetOrCreateAsync("other", () => [1], Cancellation);
            await before
                .GetRequiredService<Tables>()
                .WriteAsync(
                    """
                    CREATE FUNCTION spoil() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.reader_name = ''x''; RETURN NEW; END';
                    CREATE TRIGGER spoil BEFORE INSERT ON tally_event FOR EACH ROW EXECUTE FUNCTION spoil()
                    """,
                    parameters: null,
                    Cancellation
                );
        }

        var exception = await Assert.ThrowsAsync<InvalidDataException>(() =>
            target.RestoreAsync(backup, replace: true)
        );

        Assert.Contains("tally_event differs", exception.Message, StringComparison.Ordinal);
        await using var after = target.OpenStorageServices();
        Assert.Equal([1], await after.GetRequiredService<SettingStore>().ReadAsync("other", Cancellation));
    }

    protected override async Task<Installation> CreateInstallationAsync()
    {
        var server = await PostgresServer.GetSharedAsync();
        return CreateSqliteInstallation() with { Database = await server.CreateDatabaseAsync() };
    }

    private static List<string> ReadRows(Installation installation)
    {
        using var connection = installation.ConnectToSqlite();
        return
        [
            .. TableCopier
                .GetTableNames(connection)
                .Where(table => table != EpochStore.TableName)
                .SelectMany(table =>
                    connection
                        .Query($"SELECT * FROM {table}")
                        .Select(row => $"{table} {JsonSerializer.Serialize((IDictionary<string, object>)row)}")
                )
                .Order(StringComparer.Ordinal),
        ];
    }
}
