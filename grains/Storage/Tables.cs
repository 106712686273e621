using System.Data;
using System.Data.Common;
using System.Diagnostics;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using System.Threading.Channels;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Runs SQL against the application's tables. The same statements work on SQLite and PostgreSQL. The differences
/// between the two are the abstract members of this class and the type variables in the scripts in Schema/tables.
/// </summary>
/// <remarks>
/// Database errors are thrown as <see cref="IOException"/>. A failed write was rolled back, unless the connection was
/// lost before the response arrived, in which case its outcome is unknown.
/// </remarks>
internal abstract class Tables(StorageHealth health)
{
    static Tables() => ColumnTypes.Register();

    /// <summary>Whether the database is shared by a cluster (PostgreSQL) rather than embedded (SQLite).</summary>
    public abstract bool IsShared { get; }

    /// <summary>The instance to use for stores that write large batches sequentially.</summary>
    public virtual Tables ForBatches => this;

    /// <summary>Why the last write failed, or null while writes succeed.</summary>
    public string? Problem => health.Problem;

    protected StorageHealth Health => health;

    /// <summary>A write statement that needs disk space but leaves the data unchanged.</summary>
    protected abstract string ProbeSql { get; }

    /// <summary>Removes the types from a column list: <c>name text, id bigint</c> becomes <c>name, id</c>.</summary>
    public static string GetColumnNames(string columns) =>
        string.Join(
            ", ",
            columns.Split(", ").Select(column => column[..column.IndexOf(' ', StringComparison.Ordinal)])
        );

    /// <summary>
    /// Deletes rows in batches of at most <paramref name="limit"/> until none are left, so that other writes are never
    /// blocked for long.
    /// </summary>
    /// <returns>The total number of deleted rows.</returns>
    public static async Task<int> DeleteInBatchesAsync(Func<int, ValueTask<int>> delete, int limit = 1_000)
    {
        var count = 0;
        int deleted;
        do
        {
            deleted = await delete(limit);
            count += deleted;
        } while (deleted == limit);

        return count;
    }

    /// <summary>Returns SQL that expands a JSON array of strings into a table with the column <c>value</c>.</summary>
    /// <param name="parameter">The SQL parameter that holds the array, with its prefix, such as <c>@ids</c>.</param>
    public abstract string JsonValues(string parameter);

    /// <summary>Returns SQL that expands a JSON array of objects into a table named <c>item</c>.</summary>
    /// <param name="parameter">
    /// The SQL parameter that holds the array, serialized with <see cref="ColumnTypes.Json{T}(T)"/>.
    /// </param>
    /// <param name="columns">
    /// The properties to read, with their PostgreSQL types, such as <c>surname text, id bigint</c>. A nested object in
    /// a text column is read as JSON.
    /// </param>
    public abstract string JsonRows(string parameter, string columns);

    /// <summary>
    /// Returns a statement that takes an advisory lock until the end of the transaction. Start a write with it to
    /// serialize all writes that use the same lock id.
    /// </summary>
    public abstract string AdvisoryLockSql(int lockId);

    /// <summary>
    /// Reports that rows written by this process are missing because the database was restored from a backup. Always
    /// throws. On PostgreSQL it also blocks all further reads and writes, and shuts down the process.
    /// </summary>
    public virtual void FailAsReplaced(string reason) => throw new IOException($"The database was replaced: {reason}.");

    public ValueTask<ImmutableArray<T>> ListAsync<T>(
        string sql,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    ) =>
        this.TraceAsync("SQL read", sql, () =>
            ReadAsync(connection => QueryRowsAsync(connection, sql, parameters, read), cancellationToken)
        );

    /// <summary>Returns the first row of a query, or the default value if there are no rows.</summary>
    public async ValueTask<T?> FindAsync<T>(
        string sql,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    ) => (await ListAsync(sql, parameters, read, cancellationToken)).FirstOrDefault();

    /// <summary>Executes one or more statements in a single transaction, which is durable on return.</summary>
    /// <returns>The number of affected rows.</returns>
    public ValueTask<int> WriteAsync(string sql, object? parameters, CancellationToken cancellationToken) =>
        this.TraceAsync("SQL write", sql, () =>
            WriteAsync(connection => connection.ExecuteAsync(sql, parameters), cancellationToken)
        );

    /// <summary>Executes statements in a single transaction and returns the rows that they produce.</summary>
    public ValueTask<ImmutableArray<T>> WriteAsync<T>(
        string sql,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    ) =>
        this.TraceAsync("SQL write", sql, () =>
            WriteAsync(connection => QueryRowsAsync(connection, sql, parameters, read), cancellationToken)
        );

    /// <summary>Appends a batch of rows in a single transaction and assigns each row a log position.</summary>
    public abstract ValueTask<AppendResult> InsertAsync(AppendBatch rows);

    /// <summary>Performs a test write, updates <see cref="Problem"/> and returns whether the write succeeded.</summary>
    public async ValueTask<bool> ProbeAsync(CancellationToken cancellationToken)
    {
        try
        {
            await WriteAsync(ProbeSql, parameters: null, cancellationToken);
            return true;
        }
        catch (IOException)
        {
            // The failed write has already reported the reason to StorageHealth.
            return false;
        }
    }

    /// <summary>Runs a query on a connection. The callback may be retried.</summary>
    protected abstract ValueTask<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellationToken);

    /// <summary>Runs a write in its own transaction.</summary>
    protected abstract ValueTask<T> WriteAsync<T>(
        Func<DbConnection, Task<T>> write,
        CancellationToken cancellationToken
    );

    protected static async Task<ImmutableArray<T>> QueryRowsAsync<T>(
        DbConnection connection,
        string sql,
        object? parameters,
        Func<DbDataReader, T> read
    )
    {
        var found = ImmutableArray.CreateBuilder<T>();
        await using var rows = await connection.ExecuteReaderAsync(sql, parameters);
        do
        {
            while (await rows.ReadAsync())
            {
                found.Add(read(rows));
            }
        } while (await rows.NextResultAsync());

        return found.DrainToImmutable();
    }
}

/// <summary>
/// Converts between .NET values and column values. Times are stored as 100 ns ticks since the Unix epoch. SQLite
/// stores UUIDs as 16 big-endian bytes.
/// </summary>
internal static class ColumnTypes
{
    private static readonly JsonSerializerOptions s_json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static void Register()
    {
        // Dapper's built-in type maps take precedence over type handlers, so remove them first.
        SqlMapper.RemoveTypeMap(typeof(Guid));
        SqlMapper.RemoveTypeMap(typeof(DateTimeOffset));
        SqlMapper.AddTypeHandler(new UuidHandler());
        SqlMapper.AddTypeHandler(new TimeHandler());
    }

    /// <summary>Converts a time to its column value, in ticks since the Unix epoch.</summary>
    public static long ToTicks(DateTimeOffset time) => time.UtcTicks - DateTimeOffset.UnixEpoch.Ticks;

    /// <summary>Converts an optional time to its column value, in ticks since the Unix epoch.</summary>
    public static long? ToTicks(DateTimeOffset? time) => time is { } known ? ToTicks(known) : null;

    /// <summary>Encodes bytes in the format that <see cref="Tables.JsonRows"/> expects for a <c>bytea</c> column.</summary>
    public static string ToByteaHex(ReadOnlySpan<byte> bytes) => @"\x" + Convert.ToHexString(bytes);

    /// <summary>Serializes a value to JSON with snake_case property names, which match column names.</summary>
    public static string Json<T>(T value) => JsonSerializer.Serialize(value, s_json);

    public static T Json<T>(this DbDataReader row, int column) =>
        JsonSerializer.Deserialize<T>(row.GetString(column), s_json)!;

    public static T? JsonOrNull<T>(this DbDataReader row, int column)
        where T : class => row.IsDBNull(column) ? null : row.Json<T>(column);

    public static DateTimeOffset Time(this DbDataReader row, int column) =>
        DateTimeOffset.UnixEpoch.AddTicks(row.GetInt64(column));

    public static DateTimeOffset? TimeOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.Time(column);

    public static string? TextOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetString(column);

    public static long? NumberOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetInt64(column);

    /// <summary>Reads a date that is stored as the number of days since 0001-01-01.</summary>
    public static DateOnly? DayOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : DateOnly.FromDayNumber(row.GetInt32(column));

    public static byte[] Bytes(this DbDataReader row, int column) => row.GetFieldValue<byte[]>(column);

    public static Guid Uuid(this DbDataReader row, int column) =>
        row.GetValue(column) is byte[] bytes ? new Guid(bytes, bigEndian: true) : row.GetGuid(column);

    public static Guid? UuidOrNull(this DbDataReader row, int column) => row.IsDBNull(column) ? null : row.Uuid(column);

    private sealed class TimeHandler : SqlMapper.TypeHandler<DateTimeOffset>
    {
        public override void SetValue(IDbDataParameter parameter, DateTimeOffset value) =>
            parameter.Value = ToTicks(value);

        public override DateTimeOffset Parse(object value) => DateTimeOffset.UnixEpoch.AddTicks((long)value);
    }

    private sealed class UuidHandler : SqlMapper.TypeHandler<Guid>
    {
        public override void SetValue(IDbDataParameter parameter, Guid value) =>
            parameter.Value = parameter is SqliteParameter ? value.ToByteArray(bigEndian: true) : value;

        public override Guid Parse(object value) =>
            value is byte[] bytes ? new Guid(bytes, bigEndian: true) : (Guid)value;
    }
}

/// <summary>
/// Processes items in batches, one batch at a time. Items that arrive while a batch is running go into the next batch.
/// </summary>
internal sealed class Batcher<TItem, TResult> : IDisposable
{
    private const int MaxQueueLength = 10_000;

    private readonly Channel<PendingItem> _queue = Channel.CreateBounded<PendingItem>(
        new BoundedChannelOptions(MaxQueueLength) { SingleReader = true }
    );
    private readonly Func<List<TItem>, Task<TResult[]>> _run;
    private readonly Task _loop;

    /// <param name="run">
    /// Processes a batch and returns one result per item, in order. If it throws <see cref="RowRefusedException"/>, the
    /// items are retried in smaller batches.
    /// </param>
    public Batcher(Func<List<TItem>, Task<TResult[]>> run, int maxSize = 500)
    {
        _run = run;
        _loop = Task.Run(() => ProcessQueueAsync(maxSize));
    }

    /// <summary>Queues an item and returns its result. Waits for space if the queue is full.</summary>
    public async Task<TResult> AddAsync(TItem item)
    {
        var pending = new PendingItem(
            item,
            new TaskCompletionSource<TResult>(TaskCreationOptions.RunContinuationsAsynchronously),
            Activity.Current
        );
        await _queue.Writer.WriteAsync(pending);
        return await pending.Result.Task;
    }

    public void Dispose()
    {
        _queue.Writer.TryComplete();
#pragma warning disable VSTHRD002 // The loop runs on the thread pool, so blocking here cannot deadlock.
        _loop.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }

    private async Task ProcessQueueAsync(int maxSize)
    {
        while (await _queue.Reader.WaitToReadAsync())
        {
            var batch = new List<PendingItem>();
            while (batch.Count < maxSize && _queue.Reader.TryRead(out var next))
            {
                batch.Add(next);
            }

            await RunBatchAsync(batch);
        }
    }

    private async Task RunBatchAsync(List<PendingItem> batch)
    {
        try
        {
            StatementSpans.SetCallers(batch.Select(pending => pending.Caller));
            var results = await _run(batch.ConvertAll(pending => pending.Item));
            for (var i = 0; i < batch.Count; i++)
            {
                batch[i].Result.SetResult(results[i]);
            }
        }
        catch (RowRefusedException) when (batch.Count > 1)
        {
            // One invalid item fails the whole batch. Split the batch in half until that item is isolated.
            await RunBatchAsync(batch[..(batch.Count / 2)]);
            await RunBatchAsync(batch[(batch.Count / 2)..]);
        }
        catch (Exception exception)
        {
            batch.ForEach(pending => pending.Result.SetException(exception));
        }
    }

    private sealed record PendingItem(TItem Item, TaskCompletionSource<TResult> Result, Activity? Caller);
}

/// <summary>A batch of rows to append. Each row is assigned a position, and positions follow commit order.</summary>
/// <param name="Head">The counter that assigns the positions.</param>
/// <param name="Now">The current time as a position. All assigned positions are greater.</param>
/// <param name="PositionColumn">The name of the column that receives the position.</param>
/// <param name="Columns">The other columns with their PostgreSQL types, such as <c>surname text, id bigint</c>.</param>
/// <param name="OnConflict">The <c>ON CONFLICT</c> clause for rows that already exist.</param>
/// <param name="Values">The column values of each row. An object in a text column is stored as JSON.</param>
internal sealed record AppendBatch(
    LogHead Head,
    long Now,
    string Table,
    string PositionColumn,
    string Columns,
    string OnConflict,
    IReadOnlyList<object?[]> Values
)
{
    /// <summary>The comma-separated column names, with the position column last.</summary>
    public string ColumnNames { get; } = $"{Tables.GetColumnNames(Columns)}, {PositionColumn}";
}

/// <summary>The result of appending a batch of rows.</summary>
/// <param name="Previous">The head position before the batch.</param>
/// <param name="End">The head position after the batch, which is the position reserved for its last row.</param>
/// <param name="Stored">For each row, whether it was stored rather than skipped because of a conflict.</param>
internal sealed record AppendResult(long Previous, long End, bool[] Stored)
{
    /// <summary>The position of each row, or null for a row that was not stored.</summary>
    public IEnumerable<long?> Positions =>
        Stored.Select((isStored, index) => isStored ? End - Stored.Length + 1 + index : (long?)null);
}

/// <summary>
/// A counter in the table <c>log_head</c> that holds the last position assigned to a log row or a certificate change.
/// Positions are microseconds since the Unix epoch and strictly increase. The counter stays locked until the commit,
/// so positions follow commit order and a cursor never skips a row.
/// </summary>
internal sealed class LogHead(string name)
{
    // The counters for tally_event, tally_certificate and audit_event, in that order.
    public static readonly LogHead Log = new("log");
    public static readonly LogHead Certificates = new("certificates");
    public static readonly LogHead Audit = new("audit");

    /// <summary>SQL that selects the current position.</summary>
    public string SelectSql { get; } = $"SELECT place FROM log_head WHERE name = '{name}'";

    /// <summary>SQL that locks the counter and reserves <c>@count</c> positions, all later than <c>@now</c>.</summary>
    public string AdvanceSql { get; } =
        "UPDATE log_head SET previous = place, place = CASE WHEN place < @now THEN @now ELSE place END + @count "
        + $"WHERE name = '{name}'";

    /// <summary>SQL that selects the new and the previous position after <see cref="AdvanceSql"/>.</summary>
    public string SelectRangeSql { get; } = $"SELECT place, previous FROM log_head WHERE name = '{name}'";

    /// <summary>Converts a time to a position.</summary>
    public static long PositionAt(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
}

/// <summary>
/// Strips NUL characters, which PostgreSQL rejects, and truncates user input so that it fits in an indexed column.
/// </summary>
internal static class ColumnText
{
    public const int MaxLength = 200;

    public static string Truncate(string text) => Truncate(text, MaxLength);

    public static string Truncate(string text, int maxLength)
    {
        text = text.Replace("\0", "", StringComparison.Ordinal);
        var length = Math.Min(text.Length, maxLength);
        var splitsSurrogatePair = length > 0 && length < text.Length && char.IsHighSurrogate(text[length - 1]);
        if (splitsSurrogatePair)
        {
            length--;
        }

        return text[..length];
    }
}
