using System.Data.Common;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Refuses the databases that this process must not change, and says what to do instead.</summary>
internal static class UnsupportedVersions
{
    /// <exception cref="InvalidDataException">The database is older than version 2.2.0.</exception>
    public static void ThrowIfBeforeLastRelease(DbConnection connection)
    {
        // The earliest versions had no journal. Version 1.0.0 named its scripts without a module.
        var isEarliest =
            connection is NpgsqlConnection
                ? HasTable(connection, "storage_version")
                : connection.ExecuteScalar<long>("PRAGMA user_version") != 0;
        const string HasVersion1ScriptSql =
            "SELECT EXISTS (SELECT 1 FROM schemaversions WHERE scriptname LIKE '%/001-%')";
        if (
            isEarliest
            || (HasTable(connection, "schemaversions") && connection.ExecuteScalar<bool>(HasVersion1ScriptSql))
        )
        {
            throw new InvalidDataException(
                "The data was written by Actors 1.0.0 or earlier, and was not modified. Upgrade it to version 2.0.0, "
                    + "2.1.0 and then 2.2.0, as the guide of each describes. Then stop it and start this version."
            );
        }

        if (LastReleaseJournal.IsOlder(connection))
        {
            throw new InvalidDataException(
                "The data was written by Actors 2.0 or 2.1, or its upgrade is unfinished. It was not modified. Upgrade "
                    + "it to version 2.2.0 first, as the guide of that version describes. Then stop it and start this "
                    + "version."
            );
        }
    }

    /// <summary>An upgrade cannot be undone, so it is never the side effect of a command.</summary>
    public static InvalidDataException CreateNotUpgradedException() =>
        new(
            "The database was written by an older version, and was not modified. Run this command with that version, "
                + "or stop it and start this version once, which upgrades the database."
        );

    public static InvalidDataException CreateNewerVersionException() =>
        new(
            "The database was written by a newer version of this program, and was not modified. Start that version, "
                + "or restore a backup from before the upgrade."
        );

    public static bool HasTable(DbConnection connection, string table) =>
        connection.ExecuteScalar<bool>(
            connection is NpgsqlConnection
                ? "SELECT to_regclass(@table) IS NOT NULL"
                : "SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = @table COLLATE NOCASE)",
            new { table }
        );
}
