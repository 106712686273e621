using System.Data;
using Actors.Migrations;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Creates or upgrades a cluster's database, and keeps processes of different minor versions apart.</summary>
internal static class PostgresUpgrade
{
    /// <summary>The pool's settings suit short requests, but an upgrade reads whole tables, and computes meanwhile.</summary>
    public const string SessionSettings = """
        SET statement_timeout = 0; SET idle_in_transaction_session_timeout = '5min';
        RESET enable_seqscan; RESET enable_hashjoin; RESET enable_mergejoin;
        SET work_mem = '32MB'; SET cursor_tuple_fraction = 1
        """;

    /// <summary>Checks the stored version, and gives the database today's tables.</summary>
    /// <param name="source">
    /// A pool that has another application name than <paramref name="applicationName"/>. Until a database is upgraded,
    /// every connection with the usual name then belongs to the older version.
    /// </param>
    /// <exception cref="InvalidDataException">The database belongs to another version. It was not modified.</exception>
    /// <exception cref="DependencyUnavailableException">The upgrade could not lock a table, and was undone.</exception>
    public static void Run(NpgsqlDataSource source, PostgresOptions options, string applicationName)
    {
        using var connection = source.OpenConnection();
        connection.Execute(SessionSettings);

        // Wait for the lock without a timeout, because another process may be upgrading. The lock outlasts the
        // transaction, which restores the timeout for the locks of tables.
        connection.Execute(
            $"BEGIN; SET LOCAL lock_timeout = 0; SELECT pg_advisory_lock({Schema.ApplicationId}); COMMIT",
            commandTimeout: 0
        );
        try
        {
            var format = StoredFormat.Read(connection);
            if (format is null)
            {
                using var transaction = connection.BeginTransaction();
                Schema.CreateTables(connection, options.Modules);
                WriteVersion(connection, options);
                transaction.Commit();
            }
            else if (!format.IsCurrent || ReadVersion(connection) != options.MinorVersion)
            {
                Upgrade(connection, options, format, applicationName);
            }
        }
        catch (PostgresException exception) when (PostgresFailure.IsLockConflict(exception))
        {
            throw new DependencyUnavailableException(
                "The upgrade needs a table that another transaction is using. Let any backup or long query finish.",
                exception
            );
        }
        finally
        {
            if (connection.State is ConnectionState.Open)
            {
                connection.Execute($"SELECT pg_advisory_unlock({Schema.ApplicationId})");
            }
        }
    }

    private static void Upgrade(
        NpgsqlConnection connection,
        PostgresOptions options,
        StoredFormat format,
        string applicationName
    )
    {
        var stored = format.IsCurrent ? ReadVersion(connection) ?? format.Release : format.Release;
        if (stored > options.MinorVersion)
        {
            throw StoredFormat.CreateNewerException();
        }

        var upgrader = options.Upgrader ?? throw Upgrader.CreateNotUpgradedException();
        ThrowIfInUse(connection, options, stored, applicationName);
        if (format.IsCurrent)
        {
            WriteVersion(connection, options);
            return;
        }

        var host = upgrader.Prepare(connection, format);
        upgrader.Run(connection, format, host, beforeCommit: () => WriteVersion(connection, options));
    }

    private static Version? ReadVersion(NpgsqlConnection connection) =>
        connection.QuerySingle<string?>("SELECT version FROM storage_generation") is { } text
            ? Version.Parse(text)
            : null;

    /// <summary>The new ID stops an older process that was disconnected just now. See DatabaseRestoreDetector.</summary>
    private static void WriteVersion(NpgsqlConnection connection, PostgresOptions options) =>
        connection.Execute(
            "UPDATE storage_generation SET version = @version, id = gen_random_uuid()",
            new { version = options.MinorVersion.ToString() }
        );

    private static void ThrowIfInUse(
        NpgsqlConnection connection,
        PostgresOptions options,
        Version stored,
        string applicationName
    )
    {
        // Find processes by their application name, and silos with any name by their cluster lock.
        var connections = connection.ExecuteScalar<long>(
            $"""
            SELECT count(*) FROM pg_stat_activity
            WHERE datname = current_database() AND (
              application_name IN (@applicationName, '{PostgresSetup.ApplicationName}')
              OR pid IN (
                SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND classid = {ClusterLock.LockNamespace}))
            """,
            new { applicationName }
        );
        if (connections > 0)
        {
            throw new InvalidDataException(
                $"Silos or API processes of version {stored} are still using the database ({connections} connections), "
                    + $"and version {options.MinorVersion} cannot run beside them. The database was not modified. "
                    + "Stop all of them, then start this version."
            );
        }
    }
}
