using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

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
