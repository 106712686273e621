using Actors.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Upgrades both files of a data folder, or neither.</summary>
/// <remarks>
/// With write-ahead logs, SQLite commits the files of a transaction one after the other. The tables file comes first,
/// and carries a copy of the new state until the state file has it too. A rollback journal would make the commit atomic,
/// but older versions would leave a killed upgrade's journal beside a database that they restore.
/// </remarks>
internal sealed class SqliteUpgrade(string folder)
{
    private const int BusySeconds = 3;

    private static readonly string[] s_stateTables = ["grain_state", "reminder"];

    /// <exception cref="InvalidDataException">The data cannot be upgraded. Nothing was changed.</exception>
    public void Run(StoredFormat format, Upgrader upgrader)
    {
        var stateFile = Path.Combine(folder, SqliteDatabase.StateFileName);
        UpgradeHost host;
        using (var tables = SqliteDatabase.Connect(Path.Combine(folder, SqliteDatabase.TablesFileName)))
        {
            ThrowIfDamaged(tables);
            if (!format.IsFirst)
            {
                using var state = SqliteDatabase.Connect(stateFile);
                ThrowIfDamaged(state);
            }

            host = upgrader.Prepare(tables, format);
        }

        try
        {
            SqliteSchema.CreateFile(stateFile);
            using var connection = SqliteDatabase.ConnectToBoth(folder);

            // The exclusive lock fails while another process has the database open.
            connection.Execute(
                "PRAGMA locking_mode = EXCLUSIVE; PRAGMA cache_size = -65536; BEGIN IMMEDIATE; COMMIT",
                commandTimeout: BusySeconds
            );
            upgrader.Run(connection, format, host, beforeCommit: () => CopyState(connection));
            DropCopy(connection);
        }
        catch (InvalidDataException) when (format.IsFirst)
        {
            File.Delete(stateFile);
            throw;
        }
    }

    /// <summary>Writes the state file again if an upgrade was killed after it had committed the tables.</summary>
    public void FinishInterrupted()
    {
        using (var tables = SqliteDatabase.Connect(Path.Combine(folder, SqliteDatabase.TablesFileName)))
        {
            if (!Schema.HasTable(tables, $"upgraded_{s_stateTables[0]}"))
            {
                return;
            }
        }

        var stateFile = Path.Combine(folder, SqliteDatabase.StateFileName);
        SqliteSchema.CreateFile(stateFile, state =>
        {
            const string ListSql = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'";
            foreach (var table in state.Query<string>(ListSql))
            {
                state.Execute($"DROP TABLE {table}");
            }

            Schema.CreateStateTables(state);
        });
        using var connection = SqliteDatabase.ConnectToBoth(folder);
        foreach (var table in s_stateTables)
        {
            connection.Execute($"INSERT INTO orleans.{table} SELECT * FROM upgraded_{table}");
        }

        DropCopy(connection);
    }

    internal static void CopyState(SqliteConnection connection)
    {
        foreach (var table in s_stateTables)
        {
            connection.Execute($"CREATE TABLE main.upgraded_{table} AS SELECT * FROM orleans.{table}");
        }
    }

    private static void DropCopy(SqliteConnection connection)
    {
        var drops = string.Concat(s_stateTables.Select(table => $"DROP TABLE upgraded_{table}; "));
        connection.Execute($"BEGIN; {drops} COMMIT");
    }

    private static void ThrowIfDamaged(SqliteConnection connection)
    {
        if (connection.ExecuteScalar<string>("PRAGMA quick_check(1)") is not "ok" and var problem)
        {
            throw new SqliteException(
                $"{Path.GetFileName(connection.DataSource)} is damaged, and was not upgraded ({problem}).",
                SQLitePCL.raw.SQLITE_CORRUPT
            );
        }
    }
}
