using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// The embedded database in a data folder, and the lock that lets only one process serve from that folder. Application
/// tables and Orleans state are in separate files so that their commits do not block each other.
/// </summary>
internal sealed class SqliteDatabase : IDisposable
{
    public const string TablesFileName = "actors.db";
    public const string StateFileName = "state.db";

    /// <summary>The marker file that exists while a restore is replacing the database files.</summary>
    public const string RestoreMarkerFileName = "restore.incomplete";
    private const string PidFileName = "actors.pid";

    private readonly string _tablesFile;
    private readonly string _pidFile;
    private readonly FileStream? _lock;

    private SqliteDatabase(string folder, bool exclusive)
    {
        _tablesFile = Path.Combine(folder, TablesFileName);
        _pidFile = Path.Combine(folder, PidFileName);
        StateFile = Path.Combine(folder, StateFileName);
        _lock = exclusive ? Lock(folder) : null;
    }

    /// <summary>The names of both database files, their write-ahead logs and their shared-memory files.</summary>
    public static ImmutableArray<string> FileNames { get; } =
    [.. new[] { TablesFileName, StateFileName }.SelectMany(name => (string[])[name, $"{name}-wal", $"{name}-shm"])];

    /// <summary>The connection string for the application tables.</summary>
    public string TablesConnectionString => GetConnectionString(_tablesFile);

    public string StateFile { get; }

    /// <summary>Opens the database and applies pending schema migrations.</summary>
    /// <param name="dataPath">The data folder. If it is missing, it is created with owner-only permissions.</param>
    /// <param name="exclusive">
    /// Whether to lock the folder. A serving process locks it. CLI commands that only read or add a row do not.
    /// </param>
    /// <exception cref="DataFolderInUseException">Another process has locked the folder.</exception>
    public static SqliteDatabase Open(string dataPath, bool exclusive = true)
    {
        var database = new SqliteDatabase(OwnerFile.CreateFolder(Path.GetFullPath(dataPath)), exclusive);
        try
        {
            ThrowIfRestoreIncomplete(dataPath);
            if (exclusive)
            {
                // The process id needs its own file, because other processes cannot read the locked one.
                OwnerFile.Write(database._pidFile, $"{Environment.ProcessId}");
            }

            Schema.Upgrade(database._tablesFile, Schema.Tables);
            Schema.Upgrade(database.StateFile, "sqlite-orleans");
            return database;
        }
        catch
        {
            database.Dispose();
            throw;
        }
    }

    public static string GetConnectionString(string file) =>
        new SqliteConnectionStringBuilder { DataSource = file }.ToString();

    public void Dispose()
    {
        // Closing the last connection checkpoints the write-ahead log into the database file.
        foreach (var connection in (string[])[TablesConnectionString, GetConnectionString(StateFile)])
        {
            using var pooled = new SqliteConnection(connection);
            SqliteConnection.ClearPool(pooled);
        }

        if (_lock is not null)
        {
            File.Delete(_pidFile);
            _lock.Dispose();
        }
    }

    /// <summary>Locks a data folder until the returned stream is disposed.</summary>
    /// <exception cref="DataFolderInUseException">Another process holds the lock.</exception>
    public static FileStream Lock(string folder) =>
        OwnerFile.TryLock(Path.Combine(folder, "actors.lock"))
        ?? throw new DataFolderInUseException(folder, ReadProcessId(folder));

    public static void ThrowIfRestoreIncomplete(string folder)
    {
        if (File.Exists(Path.Combine(folder, RestoreMarkerFileName)))
        {
            throw new InvalidDataException($"A restore into {folder} did not finish. Run it again.");
        }
    }

    private static int? ReadProcessId(string folder)
    {
        var file = Path.Combine(folder, PidFileName);
        return File.Exists(file) && int.TryParse(File.ReadAllText(file), out var processId) ? processId : null;
    }
}

/// <summary>Thrown when another process has locked the data folder.</summary>
/// <param name="processId">The id of the process that holds the lock, or null if it is unknown.</param>
internal sealed class DataFolderInUseException(string path, int? processId)
    : IOException(
        $"The data folder {path} is in use by {(processId is { } pid ? $"process {pid}" : "another process")}. "
            + "Stop that process, or set a different Data:Path."
    )
{
    public int? ProcessId => processId;
}

/// <summary>
/// Stores Orleans grain state and reminders in SQLite, with group commit. Writes run one at a time and commit without
/// flushing the write-ahead log (<c>synchronous = NORMAL</c>, https://sqlite.org/pragma.html#pragma_synchronous).
/// A single fsync of the log then makes all waiting writes durable.
/// </summary>
internal sealed class SqliteOrleansDatabase : OrleansDatabase, IDisposable
{
    // Writes are serialized here because the driver sleeps for 150 ms whenever it finds the database locked.
    private readonly ConcurrentExclusiveSchedulerPair _writeScheduler = new();
    private readonly string _walFile;
    private readonly Batcher<bool, bool> _flushes;
    private bool _needsCheckpoint;

    public SqliteOrleansDatabase(string file)
        : base("System.Data.SQLite", new SqliteDataSource(file))
    {
        _walFile = $"{file}-wal";
        _flushes = new Batcher<bool, bool>(async writes =>
        {
            await FlushAsync();
            return [.. writes];
        });
    }

    public override async Task<T> WriteAsync<T>(Func<Task<T>> write)
    {
        var result = await Task
            .Factory.StartNew(
                write,
                CancellationToken.None,
                TaskCreationOptions.DenyChildAttach,
                _writeScheduler.ExclusiveScheduler
            )
            .Unwrap();
        await _flushes.AddAsync(item: true);
        return result;
    }

    public void Dispose()
    {
        _writeScheduler.Complete();
        _flushes.Dispose();
        Source.Dispose();
    }

    /// <summary>
    /// Flushes the write-ahead log. After a failed fsync(2), the kernel treats the unwritten pages as clean, so a retry
    /// would falsely succeed. Only a checkpoint into the database file makes them durable.
    /// </summary>
    private async Task FlushAsync()
    {
        try
        {
            if (!_needsCheckpoint)
            {
                await FileFlush.FlushFileAsync(_walFile);
                return;
            }
        }
        catch (IOException)
        {
            _needsCheckpoint = true;
        }

        await using var connection = await Source.OpenConnectionAsync();
        _needsCheckpoint = await connection.ExecuteScalarAsync<long>("PRAGMA wal_checkpoint(TRUNCATE)") != 0;
        if (_needsCheckpoint)
        {
            throw new IOException("Grain state could not be flushed to disk.");
        }
    }

    private sealed class SqliteDataSource(string file) : DbDataSource
    {
        public override string ConnectionString { get; } = SqliteDatabase.GetConnectionString(file);

        protected override DbConnection CreateDbConnection()
        {
            var connection = new SqliteConnection(ConnectionString);
            connection.StateChange += static (sender, change) =>
            {
                if (change.CurrentState is ConnectionState.Open)
                {
                    ((SqliteConnection)sender!).Execute("PRAGMA synchronous = NORMAL");
                }
            };
            return connection;
        }
    }
}
