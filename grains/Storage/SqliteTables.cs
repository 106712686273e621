using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Actors.Storage;

/// <summary>The tables in the embedded database, which takes one write at a time.</summary>
internal sealed class SqliteTables : Tables, IDisposable
{
    /// <summary>Commits walk the whole cache (<c>pcache1TruncateUnsafe</c>): at 64 MiB that was over a third of SQLite's time.</summary>
    private const int CacheKiB = 16 * 1024;

    /// <summary>How many pages the write-ahead log holds before they are copied into the file.</summary>
    private const int CheckpointPages = 16_000;

    private readonly string _connectionString;
    private readonly SemaphoreSlim _turn = new(1);
    private readonly SqliteConnection _writer;
    private readonly Dictionary<string, SqliteInsert> _prepared = new(StringComparer.Ordinal);

    /// <param name="maxPages">A limit on the file's size, for tests of a full disk.</param>
    public SqliteTables(string connectionString, StorageHealth health, int? maxPages = null)
        : base(health)
    {
        _connectionString = connectionString;
        // its settings must not go to others by the pool
        _writer = new SqliteConnection(
            new SqliteConnectionStringBuilder(connectionString) { Pooling = false }.ToString()
        );
        _writer.Open();
        _writer.Execute(
            $"PRAGMA synchronous = FULL; PRAGMA cache_size = -{CacheKiB}; PRAGMA wal_autocheckpoint = {CheckpointPages}"
                + (maxPages is { } pages ? $"; PRAGMA max_page_count = {pages}" : "")
        );
    }

    public override bool IsShared => false;

    protected override string Probe => "INSERT INTO probe (content) VALUES (zeroblob(65536)); DELETE FROM probe";

    public override string Each(string parameter) => $"(SELECT value FROM json_each({parameter}))";

    public override string Rows(string parameter, string columns)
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
        return $"(SELECT {string.Join(", ", selected)} FROM json_each({parameter})) AS item";
    }

    public override string OneAtATime(int what) => "";

    /// <summary>One row after the other, by a statement that stays prepared: that is much quicker than one that takes JSON apart.</summary>
    public override ValueTask<RowsPlaced> InsertAsync(PlacedRows rows) =>
        this.TraceAsync("SQL write", InsertText(rows), () => WriteAsync(
                async connection =>
                {
                    await connection.ExecuteAsync(
                        rows.Head.Advance,
                        new { now = rows.Now, count = (long)rows.Values.Count }
                    );
                    var (end, previous) = await connection.QuerySingleAsync<(long, long)>(rows.Head.Step);
                    var insert = Prepared(rows);
                    var place = end - rows.Values.Count;
                    return new RowsPlaced(previous, end, [.. rows.Values.Select(row => insert.Run(row, ++place))]);
                },
                CancellationToken.None
            ));

    public void Dispose()
    {
        foreach (var insert in _prepared.Values)
        {
            insert.Dispose();
        }

        _writer.Dispose();
        _turn.Dispose();
    }

    protected override async ValueTask<T> ReadAsync<T>(
        Func<DbConnection, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        try
        {
            await using var connection = new SqliteConnection(_connectionString);
            await connection.OpenAsync(cancellationToken);
            return await read(connection);
        }
        catch (SqliteException failure)
        {
            throw ToIOException(failure);
        }
    }

    protected override async ValueTask<T> WriteAsync<T>(
        Func<DbConnection, Task<T>> write,
        CancellationToken cancellationToken
    )
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            // the driver waits for the disk on the thread that calls it, which may be a grain's
            var result = await Task.Run(
                async () =>
                {
                    await using var transaction = await _writer.BeginTransactionAsync(CancellationToken.None);
                    var answer = await write(_writer);
                    await transaction.CommitAsync(CancellationToken.None);
                    return answer;
                },
                CancellationToken.None
            );
            Health.Report(problem: null);
            return result;
        }
        catch (SqliteException failure)
        {
            var translated = ToIOException(failure);
            if (translated is not RowRefusedException)
            {
                Health.Report(translated.Message);
            }

            throw translated;
        }
        finally
        {
            _turn.Release();
        }
    }

    private static string InsertText(PlacedRows rows) =>
        $"INSERT INTO {rows.Table} ({rows.Names}) VALUES ({string.Join(", ", Enumerable.Repeat("?", rows.Names.AsSpan().Count(',') + 1))}) {rows.OnConflict}";

    private SqliteInsert Prepared(PlacedRows rows)
    {
        if (!_prepared.TryGetValue(rows.Table, out var insert))
        {
            _prepared[rows.Table] = insert = new SqliteInsert(_writer.Handle!, InsertText(rows));
        }

        return insert;
    }

    private static IOException ToIOException(SqliteException failure) =>
        failure.SqliteErrorCode switch
        {
            raw.SQLITE_FULL => new IOException("Nothing was written: the disk or the database file is full.", failure),
            raw.SQLITE_BUSY => new IOException("Nothing was written: another process holds the database.", failure),
            raw.SQLITE_READONLY => new IOException("Nothing was written: the database file is read-only.", failure),
            raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB => new IOException("The database file is damaged.", failure),
            raw.SQLITE_TOOBIG => new RowRefusedException("Nothing was written: the row is too large.", failure),
            raw.SQLITE_CONSTRAINT or raw.SQLITE_MISMATCH or raw.SQLITE_ERROR => new RowRefusedException(
                $"The database refused: {failure.Message}",
                failure
            ),
            _ => new IOException($"The database refused: {failure.Message}", failure),
        };
}

/// <summary>A statement that inserts a row, and stays prepared. The driver's own commands look for each parameter by its name, each time.</summary>
internal sealed class SqliteInsert : IDisposable
{
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;

    /// <param name="sql">With a <c>?</c> for each value.</param>
    public SqliteInsert(sqlite3 database, string sql)
    {
        _database = database;
        Check(raw.sqlite3_prepare_v2(database, sql, out _statement));
    }

    /// <summary>Inserts a row; false when it was there already.</summary>
    public bool Run(object?[] values, long place)
    {
        for (var i = 0; i < values.Length; i++)
        {
            Check(Bind(i + 1, values[i]));
        }

        Check(raw.sqlite3_bind_int64(_statement, values.Length + 1, place));
        raw.sqlite3_step(_statement);
        Check(raw.sqlite3_reset(_statement));
        return raw.sqlite3_changes(_database) == 1;
    }

    public void Dispose() => _statement.Dispose();

    private int Bind(int column, object? value)
    {
        switch (value)
        {
            case null:
                return raw.sqlite3_bind_null(_statement, column);
            case Guid id:
                Span<byte> bytes = stackalloc byte[16];
                id.TryWriteBytes(bytes, bigEndian: true, out _);
                return raw.sqlite3_bind_blob(_statement, column, bytes);
            case long number:
                return raw.sqlite3_bind_int64(_statement, column, number);
            case int number:
                return raw.sqlite3_bind_int(_statement, column, number);
            case bool flag:
                return raw.sqlite3_bind_int(_statement, column, flag ? 1 : 0);
            default:
                return raw.sqlite3_bind_text(_statement, column, value as string ?? ColumnTypes.Json(value));
        }
    }

    private void Check(int result) => SqliteException.ThrowExceptionForRC(result, _database);
}
