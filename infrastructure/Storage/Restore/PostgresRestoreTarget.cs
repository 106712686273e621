using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Replaces the contents of a PostgreSQL database with an unpacked backup, in one transaction.</summary>
internal sealed class PostgresRestoreTarget(BackupSource target, RestoreOptions options, TimeProvider time)
{
    /// <summary>Reconciles the backup with the database, and copies it into the tables.</summary>
    /// <param name="copy">The database of the unpacked backup.</param>
    /// <param name="replace">Whether the database may contain data.</param>
    public async Task<DataLoss> ReplaceAsync(
        SqliteConnection copy,
        RestoreReconciler reconciler,
        bool replace,
        CancellationToken cancellationToken
    )
    {
        // Connect under a different application name. The check below finds running silos and API processes by their
        // application name, and must not count this connection.
        var settings = PostgresSetup.Parse(target.ConnectionString!)!;
        var applicationName = settings.ApplicationName ?? PostgresSetup.ApplicationName;
        settings.ApplicationName = $"restore by {applicationName}";
        await using var source = PostgresSetup.Open(
            new PostgresOptions
            {
                ConnectionString = settings.ConnectionString,
                Modules = target.Modules,
                Upgrader = replace ? options.CreateUpgrader(target.Modules, target.UploadFolder, time) : null,
                CommandTimeoutSeconds = PostgresSnapshot.StatementTimeoutSeconds,
            }
        );
        await using var postgres = await source.OpenConnectionAsync(cancellationToken);
        await postgres.ExecuteAsync(
            "SET lock_timeout = 0; SET idle_in_transaction_session_timeout = 0; RESET enable_seqscan"
        );
        await using var transaction = await postgres.BeginTransactionAsync(cancellationToken);
        await postgres.ExecuteAsync("LOCK storage_generation");
        var others = await postgres.ExecuteScalarAsync<long>(
            "SELECT count(*) FROM pg_stat_activity "
                + "WHERE datname = current_database() AND application_name = @applicationName",
            new { applicationName }
        );
        if (others > 0)
        {
            throw new IOException(
                $"Silos or API processes are still using the database ({others} connections). Stop all of them first."
            );
        }

        var tables = new TableCopier(copy, postgres);
        if (!replace && !tables.IsPostgresEmpty())
        {
            throw new InvalidDataException($"The database {BackupRestorer.NotEmptyMessage}");
        }

        using var replaced = new ReplacedDatabase(source);
        reconciler.ThrowIfOtherInstallationWouldBeLost(replaced);
        reconciler.Erasures.AddFromPostgres(source);
        reconciler.RepeatErasures();
        var loss = await reconciler.RepeatWithdrawalsAsync(replaced, cancellationToken);
        tables.CopyToPostgres(cancellationToken);
        // Give the database a new id. If a process is still running with data from before the restore, it sees the new
        // id when it reconnects, and shuts down (see DatabaseRestoreDetector).
        await postgres.ExecuteAsync("UPDATE storage_generation SET id = gen_random_uuid()");
        await transaction.CommitAsync(CancellationToken.None);
        return loss;
    }
}
