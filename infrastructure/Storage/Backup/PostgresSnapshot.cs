using System.Data;
using Actors.Migrations;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Copies a PostgreSQL database into a SQLite data folder, as of one moment and without blocking writers.</summary>
internal static class PostgresSnapshot
{
    public const int StatementTimeoutSeconds = 3_600;

    /// <summary>Creates a pool whose statements may take long. Does not connect.</summary>
    public static NpgsqlDataSource CreatePool(string connectionString) =>
        PostgresSetup.Build(CreateOptions(connectionString), new DatabaseRestoreDetector());

    /// <param name="host">Lets the steps of the chain create the tables of an older format. Null to refuse one.</param>
    /// <returns>The format of the copy.</returns>
    public static StoredFormat Write(
        string connectionString,
        string workFolder,
        IReadOnlyList<ModuleSchema> modules,
        IUpgradeHost? host,
        CancellationToken cancellationToken
    )
    {
        using var source = CreatePool(connectionString);
        ConnectionPoolerCheck.ThrowIfSessionsAreShared(CreateOptions(connectionString));
        using var postgres = source.OpenConnection();
        postgres.Execute(
            $"{PostgresUpgrade.SessionSettings}; SET lock_timeout = 0; SET idle_in_transaction_session_timeout = 0"
        );
        using var snapshot = postgres.BeginTransaction(IsolationLevel.RepeatableRead);
        var format = StoredFormat.Read(postgres)
            ?? throw new InvalidDataException("The database in ConnectionStrings:Actors contains no Actors data.");
        if (format.IsCurrent)
        {
            SqliteDatabase.Open(workFolder, modules, exclusive: false).Dispose();
        }
        else
        {
            // The transaction is never committed, so the database keeps its format.
            format = format.MakeCopyable(postgres, host ?? throw BackupWriter.CreateOtherVersionException());
            new SqliteSchema(workFolder).CreateEmpty(format, host);
        }

        using var copy = SqliteDatabase.ConnectToBoth(workFolder);
        new TableCopier(copy, postgres).CopyToSqlite(cancellationToken);
        return format;
    }

    private static PostgresOptions CreateOptions(string connectionString) =>
        new() { ConnectionString = connectionString, CommandTimeoutSeconds = StatementTimeoutSeconds };
}
