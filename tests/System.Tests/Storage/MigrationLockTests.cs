using Dapper;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>Runs a migration while another transaction uses its tables, as happens in a rolling upgrade.</summary>
public sealed class MigrationLockTests
{
    /// <summary>This script changes both tables that a scan needs.</summary>
    private const string Script = "tables/025-admission.sql";

    private readonly FirstEntryLogger _startupLogger = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Migration_WhileASiloLoadsACertificate_DoesNotBlockItsSecondTable()
    {
        var options = await CreateOutdatedDatabaseAsync();
        await using var silo = await LockAsync(options, "tally_certificate");
        var migration = MigrateAsync(options);
        await WaitUntilBlockingAsync(silo);

        await silo.ExecuteAsync("LOCK tally_event IN ACCESS SHARE MODE NOWAIT; COMMIT");

        await migration;
        Assert.True(Schema.IsCurrent(silo));
    }

    [Fact]
    public async Task Migration_AfterLosingADeadlock_IsRetried()
    {
        var options = await CreateOutdatedDatabaseAsync();
        await using var other = await LockAsync(options, "tally_event");
        var migration = MigrateAsync(options);
        await WaitUntilBlockingAsync(other);

        // PostgreSQL aborts the transaction that detects the deadlock, so this one must not look for it.
        await other.ExecuteAsync("SET LOCAL deadlock_timeout = '1h'; LOCK tally_certificate; COMMIT");

        await migration;
        Assert.True(Schema.IsCurrent(other));
    }

    [Fact]
    public async Task Migration_AfterALockTimeout_IsRetried()
    {
        var options = await CreateOutdatedDatabaseAsync();
        await using var backup = await LockAsync(options, "tally_event");
        var migration = MigrateAsync(options);
        await Task.WhenAny(_startupLogger.FirstEntryWritten, migration);

        await backup.ExecuteAsync("COMMIT");

        await migration;
        Assert.True(Schema.IsCurrent(backup));
    }

    [Fact]
    public async Task Migration_WhenTheTableStaysLocked_FailsWithAdvice()
    {
        var options = await CreateOutdatedDatabaseAsync();
        await using var backup = await LockAsync(options, "tally_event");

        var exception = await Assert.ThrowsAsync<DependencyUnavailableException>(() =>
            MigrateAsync(options with { MigrationRetries = 0 })
        );

        Assert.Matches($"{Script}.*Let any backup", exception.Message);
    }

    /// <summary>Creates a database that lacks only <see cref="Script"/>.</summary>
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
            DROP INDEX tally_event_related;
            ALTER TABLE tally_event
              DROP zone, DROP answer, DROP passage, DROP terms, DROP waived, DROP state, DROP counts, DROP conflicts;
            ALTER TABLE tally_certificate DROP revision, DROP ticket_type, DROP blocked, DROP note, DROP past_terms;
            DELETE FROM schemaversions WHERE scriptname = '{Script}'
            """
        );
        return options;
    }

    /// <summary>Returns a connection whose open transaction has locked a table, as a query does.</summary>
    private static async Task<NpgsqlConnection> LockAsync(PostgresOptions options, string table)
    {
        var connection = new NpgsqlConnection($"{options.ConnectionString};Pooling=false");
        await connection.OpenAsync(Cancellation);
        await connection.ExecuteAsync($"BEGIN; LOCK {table} IN ACCESS SHARE MODE");
        return connection;
    }

    private static Task WaitUntilBlockingAsync(NpgsqlConnection connection) =>
        Poll.UntilAsync(
            () =>
                connection.ExecuteScalarAsync<bool>(
                    "SELECT count(*) > 0 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))"
                ),
            Cancellation
        );

    private Task MigrateAsync(PostgresOptions options) =>
        Task.Run(() => PostgresSetup.Open(options, logger: _startupLogger).Dispose(), Cancellation);
}
