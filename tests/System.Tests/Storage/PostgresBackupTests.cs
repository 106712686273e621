using Actors.Silo.Tests.Storage;
using Actors.Silo.Tests.Tallying;
using Dapper;

namespace Actors.SystemTests.Storage;

public sealed class PostgresBackupTests : BackupConformance
{
    [Fact]
    public async Task Restore_FromSqlite_HasEverything() =>
        await BackupSample.AssertRoundTripAsync(CreateSqlite(), await CreateAsync());

    [Fact]
    public async Task Restore_IntoSqlite_HasEverything() =>
        await BackupSample.AssertRoundTripAsync(await CreateAsync(), CreateSqlite());

    [Fact]
    public async Task Restore_ThroughPostgresAndBack_HasEveryRowOfEveryTable()
    {
        var first = CreateSqlite();
        var shared = await CreateAsync();
        var last = CreateSqlite();
        await using var serving = first.Open();
        await BackupSample.FillAsync(serving, Rows.Create());

        await shared.RestoreAsync(await first.BackUpAsync());
        await last.RestoreAsync(await shared.BackUpAsync());

        Assert.Contains(ReadRows(first), row => row.StartsWith("permit_alert ", StringComparison.Ordinal));
        Assert.Equal(ReadRows(first), ReadRows(last));
    }

    [Fact]
    public async Task Restore_WhenATriggerAltersRows_FailsAndKeepsTheExistingData()
    {
        var backup = await BackupSample.CreateAsync();
        var target = await CreateAsync();
        await using (var before = target.Open())
        {
            await before.GetRequiredService<SettingStore>().GetOrCreateAsync("other", () => [1], Cancel);
            await before
                .GetRequiredService<Tables>()
                .WriteAsync(
                    """
                    CREATE FUNCTION spoil() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.reader_name = ''x''; RETURN NEW; END';
                    CREATE TRIGGER spoil BEFORE INSERT ON tally_event FOR EACH ROW EXECUTE FUNCTION spoil()
                    """,
                    parameters: null,
                    Cancel
                );
        }

        var exception = await Assert.ThrowsAsync<InvalidDataException>(() =>
            target.RestoreAsync(backup, replace: true)
        );

        Assert.Contains("tally_event differs", exception.Message, StringComparison.Ordinal);
        await using var after = target.Open();
        Assert.Equal([1], await after.GetRequiredService<SettingStore>().ReadAsync("other", Cancel));
    }

    protected override async Task<Installation> CreateAsync()
    {
        var server = await PostgresServer.GetSharedAsync();
        return CreateSqlite() with { Database = await server.CreateDatabaseAsync() };
    }

    private static List<string> ReadRows(Installation installation)
    {
        using var connection = installation.ConnectToSqlite();
        return
        [
            .. TableCopy
                .GetTableNames(connection)
                .SelectMany(table =>
                    connection
                        .Query($"SELECT * FROM {table}")
                        .Select(row => $"{table} {JsonSerializer.Serialize((IDictionary<string, object>)row)}")
                )
                .Order(StringComparer.Ordinal),
        ];
    }
}
