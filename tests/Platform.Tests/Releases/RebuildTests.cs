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
}
