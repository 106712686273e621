using Actors.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Gives the two files of a data folder today's tables, by creating or upgrading them.</summary>
internal sealed class SqliteSchema(string folder)
{
    private const int BusySeconds = 3;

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
            var format = ReadFormat();
            if (format is null)
            {
                Create(_tablesFile, tables => Schema.CreateTables(tables, modules));
            }
            else if (!format.IsCurrent)
            {
                Upgrade(format, upgrader ?? throw Upgrader.CreateNotUpgradedException());
            }

            if (!HasTables(_stateFile))
            {
                Create(_stateFile, Schema.CreateStateTables);
            }

            UseWriteAheadLog(_tablesFile);
            UseWriteAheadLog(_stateFile);
        }
        catch (SqliteException exception)
        {
            throw new IOException(
                $"The database in {folder} cannot be opened: {exception.Message}",
                SqliteFailure.ToIOException(exception)
            );
        }
    }

    /// <summary>Returns the format of the folder, or null if it is new, after checking that both files have it.</summary>
    /// <exception cref="InvalidDataException">See <see cref="MakeCurrent"/>.</exception>
    public StoredFormat? ReadFormat()
    {
        var format = ReadTablesFormat();
        if (format is { IsFirst: true })
        {
            return format;
        }

        if (!HasTables(_stateFile))
        {
            // The state file is also absent after an interrupted first start, but then no token is stored yet.
            return format is null || (format.IsCurrent && !HasToken()) ? format : throw CreateLostException(_stateFile);
        }

        if (format is null)
        {
            throw CreateLostException(_tablesFile);
        }

        using var state = SqliteDatabase.Connect(_stateFile);
        return format.Matches(state)
            ? format
            : throw new InvalidDataException(
                $"The files {_tablesFile} and {_stateFile} were written by different versions, and were not modified. "
                    + "Put back both files of the same day, or run 'restore FILE --replace' with a backup."
            );
    }

    /// <summary>Creates the empty tables of a format, into which a backup copies those of PostgreSQL.</summary>
    public void CreateEmpty(StoredFormat format, IUpgradeHost host)
    {
        Create(_tablesFile, _ => { });
        Create(_stateFile, _ => { });
        using var connection = SqliteDatabase.ConnectToBoth(folder);
        using var transaction = connection.BeginTransaction();
        format.CreateTables(connection, host);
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

    private static void Create(string file, Action<SqliteConnection> createTables)
    {
        CreateFile(file);
        using var connection = SqliteDatabase.Connect(file);
        connection.Execute($"PRAGMA application_id = {Schema.ApplicationId}; PRAGMA journal_mode = WAL");
        using var transaction = connection.BeginTransaction();
        createTables(connection);
        transaction.Commit();
    }

    /// <summary>Creates a missing file with owner-only permissions, which SQLite copies to its logs.</summary>
    private static void CreateFile(string file)
    {
        // Open the file only if it is new. On POSIX systems, closing any handle to a file releases all of the process's
        // locks on it, including SQLite's. On macOS, FileStream's own lock would also conflict with SQLite's.
        if (!File.Exists(file))
        {
            OwnerOnlyFile.Open(file, FileShare.ReadWrite).Dispose();
        }
    }

    /// <summary>A killed upgrade leaves a file with a rollback journal.</summary>
    private static void UseWriteAheadLog(string file)
    {
        using var connection = SqliteDatabase.Connect(file);
        connection.Execute("PRAGMA journal_mode = WAL");
    }

    private static InvalidDataException CreateLostException(string file) =>
        new(
            $"The database file {file} is missing or empty, but the data folder has been used. "
                + "Put the file back, or run 'restore FILE --replace' with a backup. To start over, use a new folder."
        );

    private static void ThrowIfDamaged(string file)
    {
        using var connection = SqliteDatabase.Connect(file);
        if (connection.ExecuteScalar<string>("PRAGMA quick_check(1)") is not "ok" and var problem)
        {
            throw new SqliteException(
                $"{Path.GetFileName(file)} is damaged ({problem}).",
                SQLitePCL.raw.SQLITE_CORRUPT
            );
        }
    }

    private StoredFormat? ReadTablesFormat()
    {
        using var tables = HasTables(_tablesFile) ? SqliteDatabase.Connect(_tablesFile) : null;
        return tables is null ? null : StoredFormat.Read(tables);
    }

    private void Upgrade(StoredFormat format, Upgrader upgrader)
    {
        string[] files = format.IsFirst ? [_tablesFile] : [_tablesFile, _stateFile];
        Array.ForEach(files, ThrowIfDamaged);
        UpgradeHost host;
        using (var tables = SqliteDatabase.Connect(_tablesFile))
        {
            host = upgrader.Prepare(tables, format);
        }

        try
        {
            CreateFile(_stateFile);
            using var connection = SqliteDatabase.ConnectToBoth(folder);

            // One transaction spans two files only with rollback journals (sqlite.org/lang_attach.html). The switch
            // fails while any other process has the database open.
            connection.Execute(
                $"""
                PRAGMA main.journal_mode = DELETE; PRAGMA orleans.journal_mode = DELETE;
                PRAGMA orleans.application_id = {Schema.ApplicationId}; PRAGMA cache_size = -65536
                """,
                commandTimeout: BusySeconds
            );
            upgrader.Run(connection, format, host);
        }
        catch (InvalidDataException)
        {
            Array.ForEach(files, UseWriteAheadLog);
            if (format.IsFirst)
            {
                File.Delete(_stateFile);
            }

            throw;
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
