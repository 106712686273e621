using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// The embedded database: a file with the tables, and one with what Orleans keeps, so that neither waits for the other's
/// commits; and the lock by which one process at a time serves from their folder.
/// </summary>
internal sealed class SqliteDatabase : IDisposable
{
    public const string TablesName = "actors.db";
    public const string StateName = "state.db";

    /// <summary>A file that is there while a restore exchanges the others.</summary>
    public const string RestoringName = "restore.incomplete";
    private const string PidName = "actors.pid";

    private readonly string _tablesFile;
    private readonly string _pidFile;
    private readonly FileStream? _lock;

    private SqliteDatabase(string folder, bool exclusive)
    {
        _tablesFile = Path.Combine(folder, TablesName);
        _pidFile = Path.Combine(folder, PidName);
        StateFile = Path.Combine(folder, StateName);
        _lock = exclusive ? Lock(folder) : null;
    }

    /// <summary>Both databases with their write-ahead logs.</summary>
    public static ImmutableArray<string> FileNames { get; } =
    [.. new[] { TablesName, StateName }.SelectMany(name => (string[])[name, $"{name}-wal", $"{name}-shm"])];

    /// <summary>Of the tables, for Microsoft.Data.Sqlite.</summary>
    public string TablesConnection => Connection(_tablesFile);

    public string StateFile { get; }

    /// <param name="dataPath">The folder; made when it is missing, for its owner alone.</param>
    /// <param name="exclusive">Whether this process serves from the folder and nobody else may; a command that only looks or adds a row takes no lock.</param>
    /// <exception cref="DataFolderInUseException">Another process serves from the folder.</exception>
    public static SqliteDatabase Open(string dataPath, bool exclusive = true)
    {
        var database = new SqliteDatabase(OwnerFile.MakeFolder(Path.GetFullPath(dataPath)), exclusive);
        try
        {
            ThrowIfHalfRestored(dataPath);
            if (exclusive)
            {
                // beside the lock, because a locked file cannot be read by the process that is refused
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

    public static string Connection(string file) => new SqliteConnectionStringBuilder { DataSource = file }.ToString();

    public void Dispose()
    {
        // the last connection to close copies the log into the file
        foreach (var connection in (string[])[TablesConnection, Connection(StateFile)])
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

    /// <summary>The lock of the one process that serves from a folder.</summary>
    /// <exception cref="DataFolderInUseException">Another one has it.</exception>
    public static FileStream Lock(string folder) =>
        OwnerFile.TryLock(Path.Combine(folder, "actors.lock"))
        ?? throw new DataFolderInUseException(
            folder,
            Path.Combine(folder, PidName) is var file
            && File.Exists(file)
            && int.TryParse(File.ReadAllText(file), out var pid)
                ? pid
                : null
        );

    public static void ThrowIfHalfRestored(string folder)
    {
        if (File.Exists(Path.Combine(folder, RestoringName)))
        {
            throw new InvalidDataException($"A restore into {folder} has not ended. Run it again.");
        }
    }
}

/// <summary>Another process serves from this data folder.</summary>
/// <param name="processId">The process that holds it, when it told.</param>
internal sealed class DataFolderInUseException(string path, int? processId)
    : IOException(
        $"The data folder {path} is in use by {(processId is { } pid ? $"process {pid}" : "another process")}. One process at a time can serve from it."
    )
{
    public int? ProcessId => processId;
}

/// <summary>
/// Orleans' state and reminders in the embedded database. It takes one write at a time, and a commit leaves the write-ahead
/// log in the system's cache (https://sqlite.org/pragma.html#pragma_synchronous, NORMAL); one flush of that log then serves
/// all writes that wait for it.
/// </summary>
internal sealed class SqliteState : OrleansDatabase, IDisposable
{
    // the driver would look again after 150 ms only, so that writes of two connections must not meet
    private readonly ConcurrentExclusiveSchedulerPair _turns = new();
    private readonly string _log;
    private readonly Groups<bool, bool> _flushes;
    private bool _isDoubtful;

    public SqliteState(string file)
        : base("System.Data.SQLite", new Connections(file))
    {
        _log = $"{file}-wal";
        _flushes = new Groups<bool, bool>(async writes =>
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
                _turns.ExclusiveScheduler
            )
            .Unwrap();
        await _flushes.AddAsync(item: true);
        return result;
    }

    public void Dispose()
    {
        _turns.Complete();
        _flushes.Dispose();
        Source.Dispose();
    }

    /// <summary>What the system could not write once it takes for written (fsync(2)): then only a copy into the database file will do.</summary>
    private async Task FlushAsync()
    {
        try
        {
            if (!_isDoubtful)
            {
                await FileFlush.FileAsync(_log);
                return;
            }
        }
        catch (IOException)
        {
            _isDoubtful = true;
        }

        await using var connection = await Source.OpenConnectionAsync();
        _isDoubtful = await connection.ExecuteScalarAsync<long>("PRAGMA wal_checkpoint(TRUNCATE)") != 0;
        if (_isDoubtful)
        {
            throw new IOException("The state of grains could not be written to the disk.");
        }
    }

    private sealed class Connections(string file) : DbDataSource
    {
        public override string ConnectionString { get; } = SqliteDatabase.Connection(file);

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
