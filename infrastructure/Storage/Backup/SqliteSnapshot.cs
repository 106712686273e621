using Actors.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Copies both SQLite files page by page, as of the same moment and without blocking writers.</summary>
internal static class SqliteSnapshot
{
    private const int MaxSnapshotAttempts = 100_000;

    /// <returns>The format of the copy.</returns>
    public static StoredFormat Write(string dataPath, string workFolder, bool allowOlderSchema)
    {
        SqliteDatabase.ThrowIfRestoreIncomplete(dataPath);
        if (!File.Exists(Path.Combine(dataPath, SqliteDatabase.TablesFileName)))
        {
            throw new InvalidDataException(
                $"There is no database in {dataPath}. "
                    + "Run this command with the same Data:Path or ConnectionStrings:Actors as the API process."
            );
        }

        using var tables = SqliteDatabase.Connect(Path.Combine(dataPath, SqliteDatabase.TablesFileName));
        var format = StoredFormat.Read(tables);
        if (format is null || !(format.IsCurrent || allowOlderSchema))
        {
            throw BackupWriter.CreateOtherVersionException();
        }

        if (format.IsFirst)
        {
            SqliteSchema.CreateFile(Path.Combine(workFolder, SqliteDatabase.StateFileName));
            Copy(tables, Path.Combine(workFolder, SqliteDatabase.TablesFileName));
            return format;
        }

        using var state = SqliteDatabase.Connect(Path.Combine(dataPath, SqliteDatabase.StateFileName));
        using var watcher = SqliteDatabase.Connect(Path.Combine(dataPath, SqliteDatabase.StateFileName));

        // A file truncated to zero bytes passes SQLite's integrity checks, so check that a known table exists.
        state.ExecuteScalar("SELECT 1 FROM grain_state LIMIT 1");

        // Start a read transaction on both database files, so that they are copied as of the same moment. If the state
        // database changes between the two starts, the copies could disagree, so retry.
        const string BeginReading = "BEGIN; SELECT count(*) FROM sqlite_schema";
        for (var attempt = 1; ; attempt++)
        {
            var version = watcher.ExecuteScalar<long>("PRAGMA data_version");
            state.ExecuteScalar(BeginReading);
            tables.ExecuteScalar(BeginReading);
            if (watcher.ExecuteScalar<long>("PRAGMA data_version") == version)
            {
                break;
            }

            state.Execute("ROLLBACK");
            tables.Execute("ROLLBACK");
            if (attempt == MaxSnapshotAttempts)
            {
                throw new IOException(
                    "No backup was made, because continuous writes prevented a consistent snapshot. Try again."
                );
            }
        }

        Copy(state, Path.Combine(workFolder, SqliteDatabase.StateFileName));
        Copy(tables, Path.Combine(workFolder, SqliteDatabase.TablesFileName));
        return format;
    }

    private static void Copy(SqliteConnection source, string file)
    {
        using var copy = SqliteDatabase.Connect(file, SqliteOpenMode.ReadWriteCreate);
        source.BackupDatabase(copy);
    }
}
