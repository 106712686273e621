using Actors.Platform.Tests.Stores;
using Dapper;
using Npgsql;

namespace Actors.SystemTests.Upgrades;

[Trait("Category", "Gate")]
public sealed class PostgresConversionTests : ConversionTests
{
    private const string SchemaSql = """
        SELECT concat_ws(
          ' ', table_name, column_name, data_type, collation_name, is_nullable, column_default, is_identity)
        FROM information_schema.columns WHERE table_schema = 'public'
        UNION ALL
        SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
        UNION ALL
        SELECT concat_ws(' ', conrelid::regclass, conname, pg_get_constraintdef(oid))
        FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND contype <> 'n'
        UNION ALL
        SELECT concat_ws(' ', relname, relkind, reloptions) FROM pg_class WHERE relnamespace = 'public'::regnamespace
        UNION ALL
        SELECT QueryKey || QueryText FROM OrleansQuery
        UNION ALL
        SELECT scriptname FROM schemaversions
        """;

    private const string RowsSql = """
        SELECT tablename || query_to_xml('SELECT * FROM ' || tablename, true, true, '')::text
        FROM pg_tables WHERE schemaname = 'public'
        """;

    [Theory]
    [InlineData("actors", "SELECT 1")]
    [InlineData("renamed silo", "SELECT pg_advisory_lock_shared(1097036899, 1)")]
    public async Task Start_WhileVersion1IsRunning_IsRefused(string applicationName, string sql)
    {
        var installation = await CreateVersion1Async();
        await using var version1 = await ConnectAsync($"{installation.Database};Application Name={applicationName}");
        await version1.ExecuteAsync(sql);

        AssertIsRefused(installation, "1.0.0 are still using the database", () => Start(installation));
    }

    [Fact]
    public async Task Start_OfSeveralProcessesAtOnce_ConvertsOnce()
    {
        var installation = await CreateVersion1Async();
        await using var gate = await ConnectAsync(installation.Database!);
        await gate.ExecuteAsync($"SELECT pg_advisory_lock({Schema.ApplicationId})");
        Task[] starts = [.. Enumerable.Range(0, 3).Select(_ => Task.Run(() => Start(installation), Cancellation))];
        const string CountWaiting =
            "SELECT count(*) FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
        await Poll.UntilAsync(
            async () => await gate.ExecuteScalarAsync<long>(CountWaiting) == starts.Length,
            Cancellation
        );

        await gate.CloseAsync();

        await Task.WhenAll(starts);
        AssertIsConverted(installation);
    }

    [Fact]
    public async Task Start_WhileADumpHoldsATable_FailsWithAdviceUntilItEnds()
    {
        var installation = await CreateVersion1Async();
        await using var dump = await ConnectAsync(installation.Database!);
        await dump.ExecuteAsync("BEGIN; LOCK tally_entry IN ACCESS SHARE MODE");
        var options = new PostgresOptions { ConnectionString = installation.Database!, CanConvert = true };

        var exception = Assert.Throws<DependencyUnavailableException>(() =>
            PostgresSetup.Open(options with { MigrationRetries = 0 })
        );
        await dump.ExecuteAsync("COMMIT");
        Start(installation);

        Assert.Contains("Let any backup", exception.Message, StringComparison.Ordinal);
        AssertIsConverted(installation);
    }

    [Fact]
    public async Task Restore_OverVersion1_IsRefusedWithoutConvertingIt()
    {
        var backup = await BackupSample.CreateBackupAsync();
        var installation = await CreateVersion1Async();
        var before = DescribeContents(installation);

        var exception = await Assert.ThrowsAsync<InvalidDataException>(() =>
            installation.RestoreAsync(backup, replace: true)
        );

        Assert.Contains("start this version once", exception.Message, StringComparison.Ordinal);
        Assert.Equal(before, DescribeContents(installation));
    }

    protected override async Task<Installation> CreateInstallationAsync() =>
        new(CreateFolderPath(), await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync());

    protected override List<string> DescribeSchema(Installation installation) => installation.Query(SchemaSql);

    protected override List<string> DescribeContents(Installation installation) =>
        [.. DescribeSchema(installation), .. installation.Query(RowsSql)];

    private static async Task<NpgsqlConnection> ConnectAsync(string connectionString)
    {
        var connection = new NpgsqlConnection($"{connectionString};Pooling=false");
        await connection.OpenAsync(Cancellation);
        return connection;
    }
}
