using Actors.Platform.Tests.Stores;
using Dapper;

namespace Actors.Platform.Tests.Releases;

/// <summary>Compares what the rebuilds derive with what a program wrote during its ordinary work.</summary>
public sealed class RebuildTests
{
    [Theory]
    [InlineData(
        "attendee-names",
        "tally_attendee",
        """
            name = '', email = NULL, name_key = '', surname_key = '', search_key = ''
            WHERE certificate IN (SELECT certificate FROM tally_certificate WHERE NOT erased)
            """
    )]
    [InlineData("ticket-email-names", "tally_outbox", "name_key = ''")]
    [InlineData("sent-times", "tally_outbox", "times = NULL, sent_times = NULL WHERE message IS NULL AND state < 3")]
    [InlineData("permit-match", "permit_case", "match_keys = NULL")]
    [InlineData("permit-list", "permit_case", "permit_number = NULL, search_text = NULL, reference_key = NULL")]
    public async Task Rebuild_OfEmptiedColumns_RestoresTheirValues(string name, string table, string emptying)
    {
        var fixture = new Fixture("2.3", Fixture.Embedded);
        using var folder = new TemporaryFolder();
        fixture.UnpackFolder(folder.Path);
        var modules = SiloModules.All.GetSchemas();
        var upgrader = new Upgrader(modules, fixture.Clock) { Secrets = fixture.Secrets };
        SqliteDatabase.Open(folder.Path, modules, exclusive: false, upgrader).Dispose();
        await using var connection = SqliteDatabase.ConnectToBoth(folder.Path);
        await connection.ExecuteAsync(
            $"CREATE TEMPORARY TABLE written AS SELECT * FROM {table}; UPDATE {table} SET {emptying}"
        );
        Assert.NotEqual(0, await CountChangedRowsAsync());

        var rebuild = modules.SelectMany(module => module.Rebuilds).Single(rebuild => rebuild.Name == name);
        await rebuild.RunAsync(new RebuildTables(connection));

        Assert.Equal(0, await CountChangedRowsAsync());

        Task<int> CountChangedRowsAsync() =>
            connection.ExecuteScalarAsync<int>(
                $"SELECT count(*) FROM (SELECT * FROM written EXCEPT SELECT * FROM {table})"
            );
    }

    [Fact]
    public async Task VisitTotals_AfterAnUpgrade_HaveEveryEntryAndMarkOnlyARealLoss()
    {
        const string Counted = "SELECT sum(amount) FROM total WHERE measure = 'tallying.check-ins'";
        const string Gaps = "SELECT count(*) FROM data_gap WHERE subject = 'events'";
        var fixture = new Fixture("2.3", Fixture.Embedded);
        using var folder = new TemporaryFolder();
        fixture.UnpackFolder(folder.Path);
        var modules = SiloModules.All.GetSchemas();
        var upgrader = new Upgrader(modules, fixture.Clock) { Secrets = fixture.Secrets };
        SqliteDatabase.Open(folder.Path, modules, exclusive: false, upgrader).Dispose();
        await using var connection = SqliteDatabase.ConnectToBoth(folder.Path);
        var entries = await connection.ExecuteScalarAsync<int>(
            "SELECT count(*) FROM tally_entry WHERE campaign NOT LIKE 'sample-%'"
        );
        Assert.NotEqual(0, entries);
        Assert.Equal(entries, await connection.ExecuteScalarAsync<int>(Counted));
        Assert.Equal(0, await connection.ExecuteScalarAsync<int>(Gaps));

        await connection.ExecuteAsync(
            """
            DELETE FROM tally_event WHERE passage = 1 AND number < (
              SELECT max(number) FROM tally_event later WHERE later.certificate = tally_event.certificate);
            DELETE FROM tally_entry WHERE event_id NOT IN (SELECT event_id FROM tally_event)
            """
        );
        var rebuild = modules.SelectMany(module => module.Rebuilds).Single(rebuild => rebuild.Name == "visit-totals");
        await rebuild.RunAsync(new RebuildTables(connection));

        Assert.Equal(entries, await connection.ExecuteScalarAsync<int>(Counted));
        Assert.Equal(1, await connection.ExecuteScalarAsync<int>(Gaps));
    }
}
