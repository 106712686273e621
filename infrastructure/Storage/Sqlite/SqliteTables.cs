using System.Collections.Concurrent;
using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.ObjectPool;
using SQLitePCL;

namespace Actors.Storage;

/// <summary>The SQLite implementation of <see cref="Tables"/>. Writes run one at a time.</summary>
internal sealed class SqliteTables : Tables, ISqliteWriter, IDisposable
{
    private const int MinWideRowColumns = 10;

    /// <summary>
    /// The size of SQLite's page cache. It is small because every commit scans the whole cache
    /// (<c>pcache1TruncateUnsafe</c>). With a 64 MiB cache, that scan took over a third of SQLite's time.
    /// </summary>
    private const int CacheKiB = 16 * 1024;

    /// <summary>The size of the write-ahead log, in pages, that triggers a checkpoint.</summary>
    private const int CheckpointPages = 16_000;

    /// <summary>Each connection has a page cache of 2 MiB, and opening one parses the whole schema.</summary>
    private const int MaxIdleReaders = 12;

    private static readonly TimeSpan s_disposeTimeout = TimeSpan.FromSeconds(2);

    private readonly ObjectPool<SqliteConnection> _readConnections;
    private readonly SemaphoreSlim _writeLock = new(1);
    private readonly SqliteConnection _writeConnection;
    private readonly GroupCommit _commits;
    private readonly ConcurrentDictionary<(string Table, string Columns, string OnConflict), string> _insertSql = [];
    private readonly Dictionary<(string Table, string Columns, string OnConflict), SqliteInsert> _preparedInserts = [];

    /// <param name="maxPages">A limit on the file's size, for tests of a full disk.</param>
    public SqliteTables(string connectionString, StorageHealth health, int? maxPages = null)
        : base(health)
    {
        _writeConnection = new CachingSqliteConnection(connectionString);
        _commits = new GroupCommit(_writeConnection, TimeProvider.System);
        _readConnections = new DefaultObjectPoolProvider { MaximumRetained = MaxIdleReaders }.Create(
            new ReadConnectionPolicy(connectionString)
        );
        _writeConnection.Open();
        _writeConnection.Execute(SqliteDatabase.WriterSettingsSql);
        _writeConnection.Execute(
            $"PRAGMA synchronous = FULL; PRAGMA cache_size = -{CacheKiB}; PRAGMA wal_autocheckpoint = {CheckpointPages}"
                + (maxPages is { } pages ? $"; PRAGMA max_page_count = {pages}" : "")
        );

        // A statement that writes several rows otherwise copies every page that it changes to a temporary file.
        _writeConnection.Execute("PRAGMA temp_store = MEMORY");
    }

    public override bool IsPostgres => false;

    public WriteWaitTracker Waits { get; } = new(TimeProvider.System);

    protected override string ProbeSql => "INSERT INTO probe (content) VALUES (zeroblob(65536)); DELETE FROM probe";

    public override string JsonValuesSql(string parameter) => $"(SELECT value FROM json_each({parameter}))";

    public override string JsonRowsSql(string parameter, string columns) => BuildJsonRowsSql(parameter, columns);

    internal static string BuildJsonRowsSql(string parameter, string columns)
    {
        var selected = columns
            .Split(", ")
            .Select(column => column.Split(' '))
            .Select(column =>
                column[1] switch
                {
                    "uuid" => $"unhex(value ->> '$.{column[0]}', '-') AS {column[0]}",
                    "bytea" => $"unhex(substr(value ->> '$.{column[0]}', 3)) AS {column[0]}",
                    _ => $"value ->> '$.{column[0]}' AS {column[0]}",
                }
            );

        // SQLite renders "value" anew for each column, so a wide row is converted once. OFFSET keeps the subquery from
        // being flattened (https://sqlite.org/optoverview.html#flattening).
        var rows =
            columns.AsSpan().Count(',') + 1 >= MinWideRowColumns
                ? $"(SELECT jsonb(value) AS value FROM json_each({parameter}) LIMIT -1 OFFSET 0)"
                : $"json_each({parameter})";
        return $"(SELECT {string.Join(", ", selected)} FROM {rows}) AS item";
    }

    /// <summary>Returns an empty statement, because SQLite writes are already serialized.</summary>
    public override string AdvisoryLockSql(AdvisoryLock advisoryLock) => "";

    /// <summary>
    /// Inserts the rows one by one with a prepared statement. This is much faster than passing them as one JSON array.
    /// </summary>
    public override ValueTask<AppendResult> InsertAsync(AppendBatch rows)
    {
        var key = (rows.Table, rows.Columns, rows.OnConflict);
        var sql = _insertSql.GetOrAdd(key, static (_, batch) => BuildInsertSql(batch), rows);
        return this.TraceAsync("SQL write", sql, () =>
            CommitAsync(InsertRowsAsync, isUrgent: true, CancellationToken.None)
        );

        async Task<AppendResult> InsertRowsAsync(DbConnection connection)
        {
            var ranges = await connection.QueryRowsAsync<LogRangeRow>(
                $"{rows.Counter.AdvanceSql}; {rows.Counter.SelectRangeSql}",
                new { now = rows.Now, count = (long)rows.Values.Count },
                CancellationToken.None
            );
            var (end, previous) = ranges.Single();
            var insert = GetOrPrepareInsert(rows);
            var firstPosition = end - rows.Values.Count + 1;
            bool[] stored = [.. rows.Values.Select((row, index) => insert.Execute(row, firstPosition + index))];
            if (rows.FollowUps.Any(statement => statement != SqlStatement.None))
            {
                var (followUpSql, parameters) = SqlStatement.Join(rows.FollowUps);
                await connection.ExecuteAsync(followUpSql, parameters);
            }

            return new AppendResult(previous, end, stored);
        }
    }

    public async Task<T> RunExclusiveAsync<T>(Func<T> action, CancellationToken cancellationToken)
    {
        await _writeLock.WaitAsync(cancellationToken);
        try
        {
            return await Task.Run(action, cancellationToken);
        }
        finally
        {
            _writeLock.Release();
        }
    }

    public void Dispose()
    {
        // A write that its caller does not await may still be using the connection.
        if (_writeConnection.State is ConnectionState.Open)
        {
            _ = _writeLock.Wait(s_disposeTimeout, CancellationToken.None);
        }

        foreach (var insert in _preparedInserts.Values)
        {
            insert.Dispose();
        }

        ((IDisposable)_readConnections).Dispose();
        _writeConnection.Dispose();
        _writeLock.Dispose();
    }

    protected override async ValueTask<T> ReadAsync<T>(
        Func<DbConnection, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var connection = _readConnections.Get();
        try
        {
            await connection.OpenAsync(cancellationToken);
            return await read(connection);
        }
        catch (SqliteException exception)
        {
            throw Health.Observe(SqliteFailure.ToIOException(exception));
        }
        finally
        {
            _readConnections.Return(connection);
        }
    }

    protected override ValueTask<T> WriteAsync<T>(
        Func<DbConnection, Task<T>> write,
        CancellationToken cancellationToken
    ) => CommitAsync(write, isUrgent: false, cancellationToken);

    private async ValueTask<T> CommitAsync<T>(
        Func<DbConnection, Task<T>> write,
        bool isUrgent,
        CancellationToken cancellationToken
    )
    {
        T result = default!;
        var pending = new GroupCommit.PendingWrite(async connection => result = await write(connection))
        {
            IsUrgent = isUrgent,
        };
        await WaitForTurnAsync(pending, cancellationToken);
        try
        {
            if (!pending.IsCommitted)
            {
                // The driver blocks the calling thread on disk I/O, so move the write off the grain's scheduler.
                await Task.Run(() => _commits.CommitAsync(pending), CancellationToken.None);
            }

            Health.Report(problem: null);
            return result;
        }
        catch (SqliteException exception)
        {
            // Damage affects only some statements, so the process stays ready and its status page stays reachable.
            var translated = Health.Observe(SqliteFailure.ToIOException(exception));
            if (translated is not (RowRefusedException or DatabaseDamagedException))
            {
                Health.Report(translated.Message);
            }

            throw translated;
        }
        finally
        {
            _writeLock.Release();
        }
    }

    /// <summary>Takes the write lock. If this is cancelled, nothing has been written.</summary>
    private async Task WaitForTurnAsync(GroupCommit.PendingWrite pending, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Waits.RecordWrite();
        _commits.Add(pending);
        try
        {
            await _writeLock.WaitAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            if (_commits.TryRemove(pending))
            {
                throw;
            }

            await _writeLock.WaitAsync(CancellationToken.None);
        }
    }

    private static string BuildInsertSql(AppendBatch rows)
    {
        var columnCount = rows.ColumnNames.AsSpan().Count(',') + 1;
        var placeholders = string.Join(", ", Enumerable.Repeat("?", columnCount));
        return $"INSERT INTO {rows.Table} ({rows.ColumnNames}) VALUES ({placeholders}) {rows.OnConflict}";
    }

    private SqliteInsert GetOrPrepareInsert(AppendBatch rows)
    {
        if (!_preparedInserts.TryGetValue((rows.Table, rows.Columns, rows.OnConflict), out var insert))
        {
            insert = new SqliteInsert(_writeConnection.Handle!, BuildInsertSql(rows));
            _preparedInserts[(rows.Table, rows.Columns, rows.OnConflict)] = insert;
        }

        return insert;
    }

    /// <remarks>The driver's own pool discards a connection's prepared statements when it is returned.</remarks>
    private sealed class ReadConnectionPolicy(string connectionString) : PooledObjectPolicy<SqliteConnection>
    {
        public override SqliteConnection Create()
        {
            var connection = new CachingSqliteConnection(connectionString);
            connection.CreateFunction<string, string?, bool>("regexp", SearchWord.IsRegexMatch, isDeterministic: true);
            connection.CreateFunction<string?, bool>(
                "is_plain_address",
                text => text is not null && Mail.MailAddresses.IsPlain(text),
                isDeterministic: true
            );
            connection.StateChange += (_, change) =>
            {
                if (change.CurrentState is ConnectionState.Open)
                {
                    CreateTextFilter(connection);
                }
            };
            return connection;
        }

        public override bool Return(SqliteConnection obj) => true;

        /// <summary>Bypasses the driver, whose functions would copy both arguments for each row.</summary>
        private static void CreateTextFilter(SqliteConnection connection)
        {
            var result = raw.sqlite3_create_function(connection.Handle, TextFilter.FunctionName, 2, null, Run);
            SqliteException.ThrowExceptionForRC(result, connection.Handle);

            static void Run(sqlite3_context context, object state, sqlite3_value[] arguments)
            {
                var filter = raw.sqlite3_value_blob(arguments[0]);
                var text = raw.sqlite3_value_blob(arguments[1]);
                raw.sqlite3_result_int(context, TextFilter.Passes(filter, text) ? 1 : 0);
            }
        }
    }

    private sealed record LogRangeRow(long Place, long Previous);
}
