using Actors.Platform.Tests.Stores;
using Dapper;
using Npgsql;

namespace Actors.SystemTests.Storage;

public sealed class PostgresWithdrawalTests : WithdrawalConformance
{
    [Fact]
    public async Task Extract_WithAnUnreadableRow_HasTheOtherRows()
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        var unpacked = CreateSqliteInstallation();
        await unpacked.RestoreAsync(backup);
        await using var copy = unpacked.ConnectToSqlite();
        await copy.ExecuteAsync("ATTACH ':memory:' AS replaced");
        await using var source = NpgsqlDataSource.Create(installation.Database!);
        await using var postgres = await source.OpenConnectionAsync(Cancellation);

        // A view hides the table, and raises the error of a damaged page for the blocked ticket.
        await postgres.ExecuteAsync(
            """
            CREATE FUNCTION read_flag(flag boolean) RETURNS boolean LANGUAGE plpgsql STABLE AS
              'BEGIN IF flag THEN RAISE data_corrupted; END IF; RETURN flag; END';
            ALTER TABLE tally_certificate RENAME TO hidden;
            CREATE VIEW tally_certificate AS
            SELECT certificate, revoked, read_flag(blocked) AS blocked FROM hidden
            """
        );
        using var replaced = new ReplacedDatabase(source);
        var table = new ComparedTable("tally_certificate", "certificate", "revoked, blocked");

        Assert.False(new TableExtractor(copy, replaced, table, BackupSample.Now).Extract(Cancellation));

        var counts = await copy.QuerySingleAsync<(int, int, int)>(
            "SELECT count(*), sum(revoked), sum(blocked) FROM replaced.tally_certificate"
        );
        Assert.Equal((8, 3, 0), counts);
    }

    protected override async Task<Installation> CreateInstallationAsync()
    {
        var server = await PostgresServer.GetSharedAsync();
        return CreateSqliteInstallation() with { Database = await server.CreateDatabaseAsync() };
    }
}
