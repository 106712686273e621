using System.Data.Common;
using System.Net.Sockets;
using Npgsql;

namespace Actors.Storage;

/// <summary>The PostgreSQL implementation of <see cref="Tables"/>.</summary>
internal sealed class PostgresTables : Tables, IDisposable
{
    private const int MaxReadAttempts = 9;

    /// <summary>
    /// PostgreSQL advisory locks take two integer keys. This constant is always the first, and the lock id is the
    /// second.
    /// </summary>
    private const int AdvisoryLockNamespace = 1097823347;

    private readonly PostgresDatabase _database;
    private readonly NpgsqlDataSource _source;
    private readonly SemaphoreSlim _connectionSlots;
    private readonly PostgresTables? _forBatches;

    public PostgresTables(PostgresDatabase database)
        : this(database, database.TablePool, PostgresDatabase.TablePoolSize) =>
        _forBatches = new PostgresTables(database, database.BatchPool, PostgresDatabase.BatchPoolSize)
        {
            Signals = Signals,
        };

    private PostgresTables(PostgresDatabase database, NpgsqlDataSource source, int connections)
        : base(database.Health)
    {
        _database = database;
        _source = source;
        _connectionSlots = new SemaphoreSlim(connections);
    }

    public override bool IsPostgres => true;

    /// <summary>
    /// The instance for batch writes. It has its own connections, so that they do not wait for other queries.
    /// </summary>
    /// <remarks>
    /// A connection's write buffer holds a whole batch, so the batch is sent in one piece. If this process freezes,
    /// PostgreSQL is not left holding locks while it waits for the rest.
    /// </remarks>
    public override Tables ForBatches => _forBatches ?? this;

    protected override string ProbeSql => "UPDATE storage_generation SET counter = counter";

    public override string JsonValuesSql(string parameter) =>
        $"(SELECT value FROM jsonb_array_elements_text(CAST({parameter} AS jsonb)) AS value)";

    public override string JsonRowsSql(string parameter, string columns) => BuildJsonRowsSql(parameter, columns);

    internal static string BuildJsonRowsSql(string parameter, string columns) =>
        $"json_to_recordset(CAST({parameter} AS json)) AS item ({columns})";

    public override string AdvisoryLockSql(AdvisoryLock advisoryLock) =>
        $"DO 'BEGIN PERFORM pg_advisory_xact_lock({AdvisoryLockNamespace}, {(int)advisoryLock}); END';";

    /// <summary>Inserts the batch with one statement, which has one array parameter per column.</summary>
    public override async ValueTask<AppendResult> InsertAsync(AppendBatch rows)
    {
        _database.LastAppendTimestamp = TimeProvider.System.GetTimestamp();
        var names = GetColumnNames(rows.Columns);
        var (followUpSql, parameters) = SqlStatement.Join(rows.FollowUps);
        parameters.AddDynamicParams(new { now = rows.Now, count = (long)rows.Values.Count });

        var arrays = new List<string>();
        foreach (var (index, column) in rows.Columns.Split(", ").Index())
        {
            var nameAndType = column.Split(' ');
            var name = nameAndType[0];
            var type = nameAndType[1];
            parameters.Add(name, ToTypedArray(type, rows.Values.Select(row => row[index])));
            arrays.Add($"CAST(@{name} AS {type}[])");
        }

        var advanceSql = rows.Counter.AdvanceSql;
        if (rows.Partition is not null)
        {
            advanceSql = PartitionedLog.AdvanceSql;
            parameters.Add("counter_partition", rows.Partition);
        }

        var arrayList = string.Join(", ", arrays);
        var sql = $"""
            WITH head AS ({advanceSql} RETURNING place, previous),
            stored AS (
              INSERT INTO {rows.Table} ({rows.ColumnNames}) SELECT {names}, head.place - @count + batch_ordinal
              FROM head CROSS JOIN unnest({arrayList}) WITH ORDINALITY AS item ({names}, batch_ordinal)
              {rows.OnConflict} RETURNING {rows.PositionColumn} AS place)
            SELECT place, previous FROM head UNION ALL SELECT place, NULL FROM stored;
            {followUpSql}
            """;
        var results = await WriteAsync<LogPositionRow>(sql, parameters, CancellationToken.None);

        // The query returns one row with the log position of each inserted row. Another row holds the position
        // counter's new and previous values.
        var (end, previous) = results.Single(row => row.Previous is not null);
        var stored = new bool[rows.Values.Count];
        var firstPosition = end - stored.Length + 1;
        foreach (var (position, _) in results.Where(row => row.Previous is null))
        {
            stored[position - firstPosition] = true;
        }

        return new AppendResult(previous!.Value, end, stored);
    }

    public override void ThrowDatabaseReplaced(string reason) =>
        _database.ThrowDatabaseReplaced(new DatabaseRestoredException(reason));

    public void Dispose()
    {
        _forBatches?.Dispose();
        _connectionSlots.Dispose();
    }

    /// <summary>
    /// Runs a query, and retries it on another connection if the pooled connection was broken. There are more attempts
    /// than pooled connections, so the query succeeds even if all of those are broken.
    /// </summary>
    protected override async ValueTask<T> ReadAsync<T>(
        Func<DbConnection, Task<T>> read,
        CancellationToken cancellationToken
    ) =>
        await WithConnectionSlotAsync(
            async () =>
            {
                if (!WriteWaitTracker.IsBackground)
                {
                    _database.CheckNeeded.RaiseLocally();
                }

                for (var attempt = 1; ; attempt++)
                {
                    // A failure to open is not retried, because it means that the database is unreachable.
                    await using var connection = await _source.OpenConnectionAsync(cancellationToken);
                    try
                    {
                        return await read(connection);
                    }
                    catch (Exception exception)
                        when (attempt < MaxReadAttempts && PostgresFailure.IsConnectionLost(exception))
                    {
                        // Retry on another connection.
                    }
                }
            },
            cancellationToken
        );

    protected override async ValueTask<T> WriteAsync<T>(
        Func<DbConnection, Task<T>> write,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var result = await WithConnectionSlotAsync(
                async () =>
                {
                    await using var connection = await _source.OpenConnectionAsync(cancellationToken);
                    return await write(connection);
                },
                cancellationToken
            );
            Health.Report(problem: null);
            return result;
        }
        catch (DependencyUnavailableException exception)
        {
            Health.Report(exception.Message);
            throw;
        }
        finally
        {
            _database.CheckNeeded.RaiseLocally();
        }
    }

    private static Array ToTypedArray(string type, IEnumerable<object?> values) =>
        type switch
        {
            "uuid" => values.Select(value => (Guid?)value).ToArray(),
            "bigint" => values.Select(value => (long?)value).ToArray(),
            "int" => values.Select(value => (int?)value).ToArray(),
            "boolean" => values.Select(value => (bool?)value).ToArray(),
            _ => values
                .Select(value => value as string ?? (value is null ? null : ColumnTypes.ToJson(value)))
                .ToArray(),
        };

    private async Task<T> WithConnectionSlotAsync<T>(Func<Task<T>> use, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _database.ThrowIfReplaced();
        await _connectionSlots.WaitAsync(cancellationToken);
        try
        {
            return await use();
        }
        catch (Exception exception)
            when (exception is NpgsqlException or IOException or TimeoutException or SocketException)
        {
            if (PostgresFailure.IsConnectionLost(exception))
            {
                // The other pooled connections are probably broken too.
                _source.Clear();
            }

            _database.ReplaceConnectionsIfReadOnly(exception);
            throw PostgresFailure.ToIOException(exception);
        }
        finally
        {
            _connectionSlots.Release();
        }
    }

    private sealed record LogPositionRow(long Place, long? Previous);
}
