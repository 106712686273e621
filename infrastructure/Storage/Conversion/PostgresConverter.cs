using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Converts a PostgreSQL database of version 1.0.0 to the baseline schema, in one transaction.</summary>
/// <remarks>
/// Call it before the process opens any other connection. Its own connection has a different application name, so while
/// the database is unconverted, every connection with the usual name belongs to version 1.0.0.
/// </remarks>
internal static class PostgresConverter
{
    /// <summary>Converts the database if version 1.0.0 wrote it. Does nothing to a new or later one.</summary>
    /// <exception cref="InvalidDataException">The database cannot be converted. It was not modified.</exception>
    /// <exception cref="DependencyUnavailableException">A table was locked. Nothing was changed.</exception>
    public static void Convert(PostgresOptions options, ILogger logger)
    {
        // Use a plain connection, which leaves no settings behind if it leads to an unsupported connection pooler.
        var settings = new NpgsqlConnectionStringBuilder(options.ConnectionString)
        {
            Pooling = false,
            Multiplexing = false,
            Enlist = false,
            MaxAutoPrepare = 0,
            Timeout = options.ConnectTimeoutSeconds,
            CommandTimeout = options.CommandTimeoutSeconds,
        };
        var applicationName = settings.ApplicationName ?? PostgresSetup.ApplicationName;
        settings.ApplicationName = $"upgrade by {applicationName}";
        using var source = NpgsqlDataSource.Create(settings);
        using var connection = source.OpenConnection();
        if (!IsVersion1(connection))
        {
            return;
        }

        if (!options.CanConvert)
        {
            throw Version1Conversion.CreateNotConvertedException();
        }

        using var transaction = connection.BeginTransaction();
        connection.Execute(
            $"""
            {Schema.PostgresScriptSettings}
            SET LOCAL lock_timeout = 0; SELECT pg_advisory_xact_lock({Schema.ApplicationId});
            SET LOCAL lock_timeout = '3s'
            """,
            commandTimeout: 0
        );

        // Another process may have converted the database while this one waited for the lock.
        if (!IsVersion1(connection))
        {
            return;
        }

        ThrowIfVersion1IsRunning(connection, applicationName);
        try
        {
            UnconvertedData.ThrowIfAny(connection);
            Version1Conversion.LogConverting(logger);
            Version1Conversion.RunScripts(connection, "tables.sql", "tables-postgres.sql", "grain-state.sql");
        }
        catch (PostgresException exception) when (PostgresFailure.IsLockConflict(exception))
        {
            throw new DependencyUnavailableException(
                "The conversion from version 1.0.0 needs a table that another transaction is using. "
                    + "Let any backup or long query finish.",
                exception
            );
        }

        transaction.Commit();
    }

    private static bool IsVersion1(NpgsqlConnection connection)
    {
        // The earliest versions had no journal, and kept their schema version in this table.
        if (HasTable(connection, "storage_version"))
        {
            throw Version1Journal.CreateOlderVersionException();
        }

        return HasTable(connection, "schemaversions") && Version1Journal.IsVersion1(connection);
    }

    private static bool HasTable(NpgsqlConnection connection, string table) =>
        connection.ExecuteScalar<bool>("SELECT to_regclass(@table) IS NOT NULL", new { table });

    /// <summary>Finds processes by their application name, and silos with any name by their cluster lock.</summary>
    private static void ThrowIfVersion1IsRunning(NpgsqlConnection connection, string applicationName)
    {
        var connections = connection.ExecuteScalar<long>(
            $"""
            SELECT count(*) FROM pg_stat_activity
            WHERE datname = current_database() AND (
              application_name IN (@applicationName, '{PostgresSetup.ApplicationName}')
              OR pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND classid = {ClusterLock.LockNamespace}))
            """,
            new { applicationName }
        );
        if (connections > 0)
        {
            throw new InvalidDataException(
                $"Silos or API processes of version 1.0.0 are still using the database ({connections} connections). "
                    + "It was not modified. Stop all of them, then start this version."
            );
        }
    }
}
