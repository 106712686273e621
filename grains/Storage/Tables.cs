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
/// The tables beside the grains. One set of statements serves SQLite and PostgreSQL; the few things in which the two differ
/// are the abstract members of this class, and the types in schema/tables. What fails throws <see cref="IOException"/>: nothing was
/// written then, or, where the answer was lost, nobody knows.
/// </summary>
internal abstract class Tables(StorageHealth health)
{
    static Tables() => ColumnTypes.Register();

    public abstract bool IsShared { get; }

    /// <summary>The same tables for a store that writes many rows at a time, one write after the other.</summary>
    public virtual Tables ForGroups => this;

    /// <summary>Why the last write failed, or null while writes succeed.</summary>
    public string? Problem => health.Problem;

    protected StorageHealth Health => health;

    /// <summary>A write that needs some room and changes nothing.</summary>
    protected abstract string Probe { get; }

    /// <summary>The names in a list of columns with their types.</summary>
    public static string NamesOf(string columns) =>
        string.Join(
            ", ",
            columns.Split(", ").Select(column => column[..column.IndexOf(' ', StringComparison.Ordinal)])
        );

    /// <summary>Repeats a deletion of at most <paramref name="limit"/> rows until none is left, so that no other write waits long; how many went.</summary>
    public static async Task<int> DeleteInStepsAsync(Func<int, ValueTask<int>> delete, int limit = 1_000)
    {
        var (count, deleted) = (0, limit);
        while (deleted == limit)
        {
            count += deleted = await delete(limit);
        }

        return count;
    }

    /// <summary>The texts of a parameter that is a JSON array, as a table with the column <c>value</c>.</summary>
    /// <param name="parameter">Its name with the sign, such as <c>@ids</c>.</param>
    public abstract string Each(string parameter);

    /// <summary>The objects of a parameter that is a JSON array (<see cref="ColumnTypes.Json{T}(T)"/>), as the table <c>item</c>.</summary>
    /// <param name="columns">The objects' properties, each with its type in PostgreSQL: <c>surname text, id bigint</c>. An object in a text is its JSON.</param>
    public abstract string Rows(string parameter, string columns);

    /// <summary>A statement to begin a write with, of which one at a time may run.</summary>
    public abstract string OneAtATime(int what);

    /// <summary>What this process has stored is there no more: the database was restored from a backup. Nothing is read or written any longer.</summary>
    public virtual void GiveUp(string why) => throw new IOException($"The database was replaced: {why}.");

    public ValueTask<ImmutableArray<T>> ListAsync<T>(
        string sql,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    ) =>
        this.TraceAsync("SQL read", sql, () =>
            ReadAsync(connection => RunAsync(connection, sql, parameters, read), cancellationToken)
        );

    /// <summary>The first row of a query, or the default value where there is none.</summary>
    public async ValueTask<T?> FindAsync<T>(
        string sql,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    ) => (await ListAsync(sql, parameters, read, cancellationToken)).FirstOrDefault();

    /// <summary>Changes rows, durably. Several statements in one text are all or none.</summary>
    /// <returns>How many rows changed.</returns>
    public ValueTask<int> WriteAsync(string sql, object? parameters, CancellationToken cancellationToken) =>
        this.TraceAsync("SQL write", sql, () =>
            WriteAsync(connection => connection.ExecuteAsync(sql, parameters), cancellationToken)
        );

    /// <summary>The same for statements that return rows (<c>RETURNING</c>).</summary>
    public ValueTask<ImmutableArray<T>> WriteAsync<T>(
        string sql,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    ) =>
        this.TraceAsync("SQL write", sql, () =>
            WriteAsync(connection => RunAsync(connection, sql, parameters, read), cancellationToken)
        );

    /// <summary>Inserts many rows, durably, all that are not there already.</summary>
    public abstract ValueTask<RowsPlaced> InsertAsync(PlacedRows rows);

    /// <summary>Makes a real write and tells whether it succeeded; <see cref="Problem"/> follows.</summary>
    public async ValueTask<bool> ProbeAsync(CancellationToken cancellationToken)
    {
        try
        {
            await WriteAsync(Probe, parameters: null, cancellationToken);
            return true;
        }
        catch (IOException)
        {
            // the health has the reason
            return false;
        }
    }

    /// <summary>Asks something of a connection, which may be repeated.</summary>
    protected abstract ValueTask<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellationToken);

    /// <summary>Runs a text of statements in a transaction of its own.</summary>
    protected abstract ValueTask<T> WriteAsync<T>(
        Func<DbConnection, Task<T>> write,
        CancellationToken cancellationToken
    );

    protected static async Task<ImmutableArray<T>> RunAsync<T>(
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

/// <summary>Values as they lie in columns: times are ticks of 100 ns since the Unix epoch; SQLite has uuids as 16 bytes in the order of their text.</summary>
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
        // what Dapper knows of a type by itself comes before its handler
        SqlMapper.RemoveTypeMap(typeof(Guid));
        SqlMapper.RemoveTypeMap(typeof(DateTimeOffset));
        SqlMapper.AddTypeHandler(new UuidHandler());
        SqlMapper.AddTypeHandler(new TimeHandler());
    }

    public static long Number(DateTimeOffset time) => time.UtcTicks - DateTimeOffset.UnixEpoch.Ticks;

    /// <summary>The same for one that may be missing.</summary>
    public static long? Number(DateTimeOffset? time) => time is { } known ? Number(known) : null;

    /// <summary>Bytes as a text that <see cref="Tables.Rows"/> reads as the type <c>bytea</c>.</summary>
    public static string Hex(ReadOnlySpan<byte> bytes) => @"\x" + Convert.ToHexString(bytes);

    /// <summary>JSON with the names that columns have, which <see cref="Json{T}(DbDataReader, int)"/> reads.</summary>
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

    /// <summary>A day, counted from 0001-01-01.</summary>
    public static DateOnly? DayOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : DateOnly.FromDayNumber(row.GetInt32(column));

    public static byte[] Bytes(this DbDataReader row, int column) => row.GetFieldValue<byte[]>(column);

    public static Guid Uuid(this DbDataReader row, int column) =>
        row.GetValue(column) is byte[] bytes ? new Guid(bytes, bigEndian: true) : row.GetGuid(column);

    public static Guid? UuidOrNull(this DbDataReader row, int column) => row.IsDBNull(column) ? null : row.Uuid(column);

    private sealed class TimeHandler : SqlMapper.TypeHandler<DateTimeOffset>
    {
        public override void SetValue(IDbDataParameter parameter, DateTimeOffset value) =>
            parameter.Value = Number(value);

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

/// <summary>Runs calls in groups: what arrives while one group is under way goes into the next one.</summary>
internal sealed class Groups<TItem, TResult> : IDisposable
{
    private const int MaxWaiting = 10_000;

    private readonly Channel<Waiting> _queue = Channel.CreateBounded<Waiting>(
        new BoundedChannelOptions(MaxWaiting) { SingleReader = true }
    );
    private readonly Func<List<TItem>, Task<TResult[]>> _run;
    private readonly Task _running;

    /// <param name="run">Answers a group, one result per item. It may get an item again after it threw.</param>
    public Groups(Func<List<TItem>, Task<TResult[]>> run, int maxSize = 500)
    {
        _run = run;
        _running = Task.Run(() => RunAllAsync(maxSize));
    }

    /// <summary>Waits for room in the queue, then for the result.</summary>
    public async Task<TResult> AddAsync(TItem item)
    {
        var waiting = new Waiting(
            item,
            new TaskCompletionSource<TResult>(TaskCreationOptions.RunContinuationsAsynchronously),
            Activity.Current
        );
        await _queue.Writer.WriteAsync(waiting);
        return await waiting.Result.Task;
    }

    public void Dispose()
    {
        _queue.Writer.TryComplete();
#pragma warning disable VSTHRD002 // nothing here needs the caller's thread
        _running.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }

    private async Task RunAllAsync(int maxSize)
    {
        while (await _queue.Reader.WaitToReadAsync())
        {
            var group = new List<Waiting>();
            while (group.Count < maxSize && _queue.Reader.TryRead(out var next))
            {
                group.Add(next);
            }

            await RunAsync(group);
        }
    }

    private async Task RunAsync(List<Waiting> group)
    {
        try
        {
            StatementSpans.RunFor(group.Select(waiting => waiting.Caller));
            var results = await _run(group.ConvertAll(waiting => waiting.Item));
            for (var i = 0; i < group.Count; i++)
            {
                group[i].Result.SetResult(results[i]);
            }
        }
        catch (RowRefusedException) when (group.Count > 1)
        {
            // one bad item fails its group: halves, until it stands alone
            await RunAsync(group[..(group.Count / 2)]);
            await RunAsync(group[(group.Count / 2)..]);
        }
        catch (Exception failure)
        {
            group.ForEach(waiting => waiting.Result.SetException(failure));
        }
    }

    private sealed record Waiting(TItem Item, TaskCompletionSource<TResult> Result, Activity? Caller);
}

/// <summary>Rows to insert, each of which gets a place in the order of the commits.</summary>
/// <param name="Now">The time, as a place: none is given that is earlier.</param>
/// <param name="Place">Its column for the place.</param>
/// <param name="Columns">Its other columns, each with its type in PostgreSQL: <c>surname text, id bigint</c>.</param>
/// <param name="OnConflict">What becomes of a row that is there already: <c>ON CONFLICT …</c>.</param>
/// <param name="Values">The values of each row. An object in a text is its JSON.</param>
internal sealed record PlacedRows(
    LogHead Head,
    long Now,
    string Table,
    string Place,
    string Columns,
    string OnConflict,
    IReadOnlyList<object?[]> Values
)
{
    /// <summary>The columns' names, the place last.</summary>
    public string Names { get; } = $"{Tables.NamesOf(Columns)}, {Place}";
}

/// <summary>What came of rows that were inserted.</summary>
internal sealed record RowsPlaced(long Previous, long End, bool[] Stored)
{
    /// <summary>The place of each row, null where it was not stored.</summary>
    public IEnumerable<long?> Places =>
        Stored.Select((isStored, index) => isStored ? End - Stored.Length + 1 + index : (long?)null);
}

/// <summary>
/// The last place that was given to a row of a log, or to a change of a certificate: microseconds since 1970, always rising.
/// It is locked until the commit, so that places rise in the order of the commits, and a cursor misses nothing.
/// </summary>
internal sealed class LogHead(string name)
{
    // of tally_event, tally_certificate and audit_event
    public static readonly LogHead Log = new("log");
    public static readonly LogHead Certificates = new("certificates");
    public static readonly LogHead Audit = new("audit");

    public string Find { get; } = $"SELECT place FROM log_head WHERE name = '{name}'";

    /// <summary>Begins a write of so many rows (<c>@count</c>) at a time (<c>@now</c>).</summary>
    public string Advance { get; } =
        $"UPDATE log_head SET previous = place, place = CASE WHEN place < @now THEN @now ELSE place END + @count WHERE name = '{name}'";

    /// <summary>In that write, where it is now and was before.</summary>
    public string Step { get; } = $"SELECT place, previous FROM log_head WHERE name = '{name}'";

    public static long At(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
}

/// <summary>Texts of others in columns that are indexed: without the character that PostgreSQL has not, and no longer than an index can hold.</summary>
internal static class ColumnText
{
    public const int MaxLength = 200;

    public static string Cut(string text) => Cut(text, MaxLength);

    public static string Cut(string text, int maxLength)
    {
        text = text.Replace("\0", "", StringComparison.Ordinal);
        var length = Math.Min(text.Length, maxLength);
        return text[
            ..(length > 0 && length < text.Length && char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)
        ];
    }
}
