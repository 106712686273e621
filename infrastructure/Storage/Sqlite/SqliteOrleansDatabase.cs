using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Stores Orleans grain state and reminders in SQLite. Concurrent writes share one fsync (group commit).
/// </summary>
/// <remarks>
/// Writes run one at a time and commit without flushing the write-ahead log (<c>synchronous = NORMAL</c>,
/// https://sqlite.org/pragma.html#pragma_synchronous). Each write then waits for the next fsync of that log.
/// </remarks>
internal sealed class SqliteOrleansDatabase : OrleansDatabase, ISqliteWriter, IDisposable
{
    // Run one write at a time. If two overlapped, the SQLite driver would make the second sleep for 150 ms.
    private readonly ConcurrentExclusiveSchedulerPair _writeScheduler = new();
    private readonly string _walFile;
    private readonly Batcher<bool, bool> _flushes;
    private readonly StorageHealth _health;
    private bool _needsCheckpoint;

    public SqliteOrleansDatabase(string file, StorageHealth health)
        : base("System.Data.SQLite", new SqliteDataSource(file))
    {
        _health = health;
        _walFile = $"{file}-wal";
        _flushes = new Batcher<bool, bool>(async writes =>
        {
            await FlushAsync();
            return [.. writes];
        });
    }

    public WriteWaitTracker Waits { get; } = new(TimeProvider.System);

    public override async Task<T> WriteAsync<T>(Func<Task<T>> write)
    {
        Waits.RecordWrite();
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

    public override IOException ToIOException(DbException exception) =>
        _health.Observe(SqliteFailure.ToIOException((SqliteException)exception));

    public Task<T> RunExclusiveAsync<T>(Func<T> action, CancellationToken cancellationToken) =>
        Task.Factory.StartNew(
            action,
            cancellationToken,
            TaskCreationOptions.DenyChildAttach,
            _writeScheduler.ExclusiveScheduler
        );

    public void Dispose()
    {
        _writeScheduler.Complete();
        _flushes.Dispose();
        Source.Dispose();
    }

    /// <summary>
    /// Flushes the write-ahead log to disk. If the flush fails, checkpoints the log into the database file instead.
    /// </summary>
    /// <remarks>
    /// A failed fsync(2) cannot be retried. The kernel marks the unwritten pages as clean, so the retry would report
    /// success without writing them.
    /// </remarks>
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
            throw new DependencyUnavailableException("Grain state could not be flushed to disk.");
        }
    }

    private sealed class SqliteDataSource(string file) : DbDataSource
    {
        private const string SettingsSql = $"PRAGMA synchronous = NORMAL; {SqliteDatabase.WriterSettingsSql}";

        public override string ConnectionString { get; } = SqliteDatabase.GetConnectionString(file);

        protected override DbConnection CreateDbConnection()
        {
            var connection = new SqliteConnection(ConnectionString);
            connection.StateChange += static (sender, change) =>
            {
                if (change.CurrentState is ConnectionState.Open)
                {
                    ((SqliteConnection)sender!).Execute(SettingsSql);
                }
            };
            return connection;
        }
    }
}
