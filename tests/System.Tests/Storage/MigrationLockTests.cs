using Actors.Migrations;
using Dapper;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>Runs a migration while another transaction has locked a table that it needs.</summary>
public sealed class MigrationLockTests
{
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
        Assert.True(StoredFormat.Read(backup)!.IsCurrent);
    }

    [Fact]
    public async Task Migration_WhenTheTableStaysLocked_FailsWithAdvice()
    {
        var options = await CreateOutdatedDatabaseAsync();
        await using var backup = await LockJournalAsync(options);

        var exception = await Assert.ThrowsAsync<DependencyUnavailableException>(() =>
            MigrateAsync(options with { MigrationRetries = 0 })
        );

        Assert.Contains("Let any backup", exception.Message, StringComparison.Ordinal);
        Assert.Equal("2.2", StoredFormat.Read(backup)!.Release.ToString());
    }

    private static async Task<PostgresOptions> CreateOutdatedDatabaseAsync()
    {
        var server = await PostgresServer.GetSharedAsync();
        var options = new PostgresOptions
        {
            ConnectionString = await server.CreateDatabaseAsync(),
            ConnectTimeoutSeconds = 60,
            Upgrader = new(SiloModules.All.GetSchemas(), TimeProvider.System),
        };
        await using var connection = new NpgsqlConnection($"{options.ConnectionString};Pooling=false");
        await connection.OpenAsync(Cancellation);
        await using var transaction = await connection.BeginTransactionAsync(Cancellation);
        StoredFormat
            .Before("2.3/")
            .CreateTables(connection, new UpgradeHost(SecretCipher.None, null, TimeProvider.System));
        await transaction.CommitAsync(Cancellation);
        return options;
    }

    /// <summary>Returns a connection whose open transaction keeps the upgrade from completing.</summary>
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
