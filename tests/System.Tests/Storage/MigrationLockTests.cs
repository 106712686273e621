using Dapper;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>Runs a migration while another transaction has locked a table that it needs.</summary>
public sealed class MigrationLockTests
{
    private const string Script = "postgres/cluster-001-baseline.sql";

    private readonly FirstEntryLogger _startupLogger = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Migration_AfterALockTimeout_IsRetried()
    {
        var options = await CreateOutdatedDatabaseAsync();
        await using var backup = await LockJournalAsync(options);
        var migration = MigrateAsync(options);
        await Task.WhenAny(_startupLogger.FirstEntryWritten, migration);

        await backup.ExecuteAsync("COMMIT");

        await migration;
        Assert.Equal(1, await backup.ExecuteScalarAsync<long>("SELECT count(*) FROM storage_generation"));
    }

    [Fact]
    public async Task Migration_WhenTheTableStaysLocked_FailsWithAdvice()
    {
        var options = await CreateOutdatedDatabaseAsync();
        await using var backup = await LockJournalAsync(options);

        var exception = await Assert.ThrowsAsync<DependencyUnavailableException>(() =>
            MigrateAsync(options with { MigrationRetries = 0 })
        );

        Assert.Matches($"{Script}.*Let any backup", exception.Message);
    }

    /// <summary>Creates a database that lacks only the scripts of the cluster's tables.</summary>
    private static async Task<PostgresOptions> CreateOutdatedDatabaseAsync()
    {
        var server = await PostgresServer.GetSharedAsync();
        var options = new PostgresOptions
        {
            ConnectionString = await server.CreateDatabaseAsync(),
            ConnectTimeoutSeconds = 60,
        };
        await using var source = PostgresSetup.Open(options);
        await using var connection = await source.OpenConnectionAsync(Cancellation);
        await connection.ExecuteAsync(
            $"""
            DROP TABLE storage_generation, membership_copy;
            DELETE FROM schemaversions WHERE scriptname LIKE 'postgres/cluster-%'
            """
        );
        return options;
    }

    /// <summary>Returns a connection whose open transaction keeps every script from completing.</summary>
    private static async Task<NpgsqlConnection> LockJournalAsync(PostgresOptions options)
    {
        var connection = new NpgsqlConnection($"{options.ConnectionString};Pooling=false");
        await connection.OpenAsync(Cancellation);
        await connection.ExecuteAsync("BEGIN; LOCK schemaversions IN SHARE MODE");
        return connection;
    }

    private Task MigrateAsync(PostgresOptions options) =>
        Task.Run(() => PostgresSetup.Open(options, logger: _startupLogger).Dispose(), Cancellation);
}
