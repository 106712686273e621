using Actors.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Gives the two files of a data folder today's tables, by creating or upgrading them.</summary>
internal sealed class SqliteSchema(string folder)
{
    private static readonly TimeSpan s_lockTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_lockRetryDelay = TimeSpan.FromMilliseconds(10);

    private readonly string _tablesFile = Path.Combine(folder, SqliteDatabase.TablesFileName);
    private readonly string _stateFile = Path.Combine(folder, SqliteDatabase.StateFileName);

    /// <param name="upgrader">Null to refuse an older format.</param>
    /// <exception cref="InvalidDataException">
    /// A file is lost, damaged, or of another program or an unusable version. Nothing was changed.
    /// </exception>
    public void MakeCurrent(IReadOnlyList<ModuleSchema> modules, Upgrader? upgrader)
    {
        using var schemaLock = LockFolder();
        try
        {
            var upgrade = new SqliteUpgrade(folder);
            var format = ReadTablesFormat();
            if (format is { IsCurrent: true })
            {
                upgrade.FinishInterrupted();
            }

            ThrowUnlessStateMatches(format);
            if (format is null)
            {
                CreateFile(_tablesFile, tables => Schema.CreateTables(tables, modules));
            }
            else if (!format.IsCurrent)
            {
                upgrade.Run(format, upgrader ?? throw Upgrader.CreateNotUpgradedException());
            }

            if (!HasTables(_stateFile))
            {
                CreateFile(_stateFile, Schema.CreateStateTables);
            }
        }
        catch (SqliteException exception)
        {
            throw new IOException(
                $"The database in {folder} cannot be opened: {exception.Message}",
                SqliteFailure.ToIOException(exception)
            );
        }
    }

    /// <summary>Creates the empty tables of a format, into which a backup copies those of PostgreSQL.</summary>
    public void CreateEmpty(StoredFormat format, IUpgradeHost host)
    {
        CreateFile(_tablesFile);
        CreateFile(_stateFile);
        using var connection = SqliteDatabase.ConnectToBoth(folder);
        using var transaction = connection.BeginTransaction();
        format.CreateTables(connection, host);
        transaction.Commit();
    }

    /// <summary>Makes a file a database of Actors, unless it is one, and runs a transaction on it.</summary>
    public static void CreateFile(string file, Action<SqliteConnection>? createTables = null)
    {
        // Open the file only if it is new. On POSIX systems, closing any handle to a file releases all of the process's
        // locks on it, including SQLite's. On macOS, FileStream's own lock would also conflict with SQLite's.
        if (!File.Exists(file))
        {
            // Create the file with owner-only permissions. SQLite copies them to the -wal and -shm files.
            OwnerOnlyFile.Open(file, FileShare.ReadWrite).Dispose();
        }

        using var connection = SqliteDatabase.Connect(file);
        if (connection.ExecuteScalar<long>("SELECT count(*) FROM sqlite_schema") == 0)
        {
            connection.Execute($"PRAGMA application_id = {Schema.ApplicationId}; PRAGMA journal_mode = WAL");
        }

        using var transaction = connection.BeginTransaction();
        createTables?.Invoke(connection);
        transaction.Commit();
    }

    private static bool HasTables(string file)
    {
        if (!SqliteDatabase.HasContent(file))
        {
            return false;
        }

        using var connection = SqliteDatabase.Connect(file);
        if (connection.ExecuteScalar<long>("SELECT count(*) FROM sqlite_schema") == 0)
        {
            return false;
        }

        return connection.ExecuteScalar<long>("PRAGMA application_id") == Schema.ApplicationId
            ? true
            : throw new InvalidDataException($"The database file {file} belongs to another program.");
    }

    private static InvalidDataException CreateLostException(string file) =>
        new(
            $"The database file {file} is missing or empty, but the data folder has been used. "
                + "Put the file back, or run 'restore FILE --replace' with a backup. To start over, use a new folder."
        );

    private StoredFormat? ReadTablesFormat()
    {
        using var tables = HasTables(_tablesFile) ? SqliteDatabase.Connect(_tablesFile) : null;
        return tables is null ? null : StoredFormat.Read(tables);
    }

    private void ThrowUnlessStateMatches(StoredFormat? format)
    {
        if (format is { IsFirst: true })
        {
            return;
        }

        if (!HasTables(_stateFile))
        {
            // The state file is also absent after an interrupted first start, but then no token is stored yet.
            if (format is not null && (!format.IsCurrent || HasToken()))
            {
                throw CreateLostException(_stateFile);
            }

            return;
        }

        using var state = SqliteDatabase.Connect(_stateFile);
        if (!(format ?? throw CreateLostException(_tablesFile)).Matches(state))
        {
            throw new InvalidDataException(
                $"The files {_tablesFile} and {_stateFile} were written by different versions, and were not modified. "
                    + "Put back both files of the same day, or run 'restore FILE --replace' with a backup."
            );
        }
    }

    private bool HasToken()
    {
        using var tables = SqliteDatabase.Connect(_tablesFile);
        return tables.ExecuteScalar<bool>("SELECT EXISTS (SELECT 1 FROM api_token)");
    }

    /// <summary>
    /// Waits for the lock file that lets only one process create or upgrade the files. A CLI command and the API process
    /// may start together.
    /// </summary>
    private FileStream LockFolder()
    {
        var file = Path.Combine(folder, "schema.lock");
        var startedAt = TimeProvider.System.GetTimestamp();
        while (true)
        {
            try
            {
                return OwnerOnlyFile.Open(file, FileShare.None);
            }
            catch (IOException exception)
                when (exception.GetType() == typeof(IOException)
                    && TimeProvider.System.GetElapsedTime(startedAt) < s_lockTimeout
                )
            {
#pragma warning disable RS0030 // The database is opened once, in synchronous startup code.
                Thread.Sleep(s_lockRetryDelay);
#pragma warning restore RS0030
            }
        }
    }
}
