using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Converts a data folder of version 1.0.0 to the baseline schema.</summary>
/// <remarks>
/// SQLite cannot commit to two files atomically in WAL mode. The commit of the tables file therefore decides. Before
/// it, both files belong to version 1.0.0. After it, that version refuses the folder, and every start of this version
/// converts the state file unless that has been done.
/// </remarks>
internal static class SqliteConverter
{
    private const string Version1StateScript = "sqlite-orleans/001-orleans.sql";
    private const string BaselineStateScript = "sqlite-orleans/orleans-001-baseline.sql";

    /// <summary>Converts the folder if version 1.0.0 wrote it. Does nothing to a new or later one.</summary>
    /// <param name="canConvert">Whether the caller has locked the folder, so that 1.0.0 cannot be running.</param>
    /// <exception cref="InvalidDataException">The folder cannot be converted. It was not modified.</exception>
    public static void Convert(string folder, bool canConvert, ILogger logger)
    {
        var tablesFile = Path.Combine(folder, SqliteDatabase.TablesFileName);
        var stateFile = Path.Combine(folder, SqliteDatabase.StateFileName);
        using var schemaLock = Schema.LockFolder(folder);
        try
        {
            var convertsTables = HasVersion1Tables(tablesFile);
            if (!convertsTables && !HasVersion1State(stateFile))
            {
                return;
            }

            if (!canConvert)
            {
                throw Version1Conversion.CreateNotConvertedException();
            }

            if (convertsTables)
            {
                ThrowIfUnconvertible(tablesFile, stateFile);
                Version1Conversion.LogConverting(logger);
                ConvertTables(tablesFile);
            }

            ConvertState(stateFile);
        }
        catch (SqliteException exception)
        {
            throw new IOException($"The database in {folder} cannot be opened: {exception.Message}", exception);
        }
    }

    private static bool HasVersion1Tables(string tablesFile)
    {
        if (!SqliteDatabase.HasContent(tablesFile))
        {
            return false;
        }

        using var tables = ConnectForReading(tablesFile);
        if (tables.ExecuteScalar<long>("PRAGMA application_id") != Schema.ApplicationId)
        {
            return false;
        }

        // The earliest versions had no journal, and kept their schema version here.
        if (tables.ExecuteScalar<long>("PRAGMA user_version") != 0)
        {
            throw Version1Journal.CreateOlderVersionException();
        }

        return HasJournal(tables) && Version1Journal.IsVersion1(tables);
    }

    private static bool HasVersion1State(string stateFile)
    {
        if (!SqliteDatabase.HasContent(stateFile))
        {
            return false;
        }

        using var state = ConnectForReading(stateFile);
        return HasJournal(state)
            && state.ExecuteScalar<bool>(
                $"SELECT EXISTS (SELECT 1 FROM schemaversions WHERE scriptname = '{Version1StateScript}')"
            );
    }

    private static bool HasJournal(SqliteConnection connection) =>
        connection.ExecuteScalar<bool>("SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'SchemaVersions')");

    private static void ThrowIfUnconvertible(string tablesFile, string stateFile)
    {
        if (!HasVersion1State(stateFile))
        {
            throw SqliteDatabase.CreateLostFileException(stateFile);
        }

        using var connection = SqliteDatabase.Connect(tablesFile, GetReadingMode(tablesFile, stateFile));
        connection.Execute("ATTACH DATABASE @stateFile AS orleans", new { stateFile });
        UnconvertedData.ThrowIfAny(connection);
    }

    private static void ConvertTables(string tablesFile)
    {
        using var tables = SqliteDatabase.Connect(tablesFile);
        using var transaction = tables.BeginTransaction();
        Version1Conversion.RunScripts(tables, "tables.sql", "tables-sqlite.sql");
        transaction.Commit();
    }

    private static void ConvertState(string stateFile)
    {
        using var state = SqliteDatabase.Connect(stateFile);
        using var transaction = state.BeginTransaction();
        Version1Conversion.RunScripts(state, "grain-state.sql");
        state.Execute($"UPDATE schemaversions SET scriptname = '{BaselineStateScript}'");
        transaction.Commit();
    }

    private static SqliteConnection ConnectForReading(string file) =>
        SqliteDatabase.Connect(file, GetReadingMode(file));

    /// <summary>Returns the mode in which reading leaves the files as they are.</summary>
    /// <remarks>
    /// A read-write connection would checkpoint the write-ahead log that a killed process has left. A read-only one
    /// would create a log if there is none, and could not delete it.
    /// </remarks>
    private static SqliteOpenMode GetReadingMode(params string[] files) =>
        Array.Exists(files, file => File.Exists($"{file}-wal")) ? SqliteOpenMode.ReadOnly : SqliteOpenMode.ReadWrite;
}
