using System.Data.Common;
using System.Net.Sockets;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>The tables in PostgreSQL.</summary>
internal sealed class PostgresTables : Tables, IDisposable
{
    private const int ReadAttempts = 9;

    private readonly PostgresDatabase _database;
    private readonly NpgsqlDataSource _source;
    private readonly SemaphoreSlim _connections;
    private readonly PostgresTables? _forGroups;

    public PostgresTables(PostgresDatabase database)
        : this(database, database.Tables, PostgresDatabase.TableConnections) =>
        _forGroups = new PostgresTables(database, database.Groups, connections: 1);

    private PostgresTables(PostgresDatabase database, NpgsqlDataSource source, int connections)
        : base(database.Health) =>
        (_database, _source, _connections) = (database, source, new SemaphoreSlim(connections));

    public override bool IsShared => true;

    /// <summary>
    /// One connection of its own: from a pool each statement would meet another of PostgreSQL's processes, with cold caches. Its
    /// buffer takes a whole text of statements, so that a process that freezes has sent all of it or nothing that runs.
    /// </summary>
    public override Tables ForGroups => _forGroups ?? this;

    protected override string Probe => "UPDATE storage_generation SET counter = counter";

    public override string Each(string parameter) =>
        $"(SELECT value FROM jsonb_array_elements_text(CAST({parameter} AS jsonb)) AS value)";

    public override string Rows(string parameter, string columns) =>
        $"json_to_recordset(CAST({parameter} AS json)) AS item ({columns})";

    public override string OneAtATime(int what) =>
        $"DO 'BEGIN PERFORM pg_advisory_xact_lock(1097823347, {what}); END';";

    /// <summary>One text with an array for each column, which is sent whole.</summary>
    public override async ValueTask<RowsPlaced> InsertAsync(PlacedRows rows)
    {
        var names = NamesOf(rows.Columns);
        var parameters = new DynamicParameters(new { now = rows.Now, count = (long)rows.Values.Count });
        var arrays = rows
            .Columns.Split(", ")
            .Select(
                (column, index) =>
                {
                    var (name, type) = (column.Split(' ')[0], column.Split(' ')[1]);
                    parameters.Add(name, Column(type, rows.Values.Select(row => row[index])));
                    return $"CAST(@{name} AS {type}[])";
                }
            );
        var answer = await WriteAsync(
            $"""
            {rows.Head.Advance};
            INSERT INTO {rows.Table} ({rows.Names}) SELECT {names}, ({rows.Head.Find}) - @count + ordinal
            FROM unnest({string.Join(
                ", ",
                arrays
            )}) WITH ORDINALITY AS item ({names}, ordinal) {rows.OnConflict} RETURNING {rows.Place}, NULL::bigint;
            {rows.Head.Step}
            """,
            parameters,
            row => (Place: row.GetInt64(0), Previous: row.NumberOrNull(1)),
            CancellationToken.None
        );
        var (end, previous) = answer[^1];
        var stored = new bool[rows.Values.Count];
        foreach (var (place, _) in answer[..^1])
        {
            stored[place - end + stored.Length - 1] = true;
        }

        return new RowsPlaced(previous!.Value, end, stored);
    }

    public override void GiveUp(string why) => _database.GiveUp(new DatabaseRestoredException(why));

    public void Dispose()
    {
        _forGroups?.Dispose();
        _connections.Dispose();
    }

    /// <summary>A read that met a connection that had died in the pool gets another, at most as many as the pool can hold.</summary>
    protected override async ValueTask<T> ReadAsync<T>(
        Func<DbConnection, Task<T>> read,
        CancellationToken cancellationToken
    ) =>
        await UseAsync(
            async () =>
            {
                for (var attempt = 1; ; attempt++)
                {
                    // opening a new one tells whether the server is there
                    await using var connection = await _source.OpenConnectionAsync(cancellationToken);
                    try
                    {
                        return await read(connection);
                    }
                    catch (Exception failure) when (attempt < ReadAttempts && PostgresFailure.IsLost(failure))
                    {
                        // the next one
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
            var result = await UseAsync(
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
        catch (IOException failure) when (failure is not RowRefusedException)
        {
            Health.Report(failure.Message);
            throw;
        }
    }

    private static Array Column(string type, IEnumerable<object?> values) =>
        type switch
        {
            "uuid" => values.Select(value => (Guid?)value).ToArray(),
            "bigint" => values.Select(value => (long?)value).ToArray(),
            "int" => values.Select(value => (int?)value).ToArray(),
            "boolean" => values.Select(value => (bool?)value).ToArray(),
            _ => values.Select(value => value as string ?? (value is null ? null : ColumnTypes.Json(value))).ToArray(),
        };

    private async Task<T> UseAsync<T>(Func<Task<T>> use, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _database.ThrowIfReplaced();
        await _connections.WaitAsync(cancellationToken);
        try
        {
            return await use();
        }
        catch (Exception failure)
            when (failure is NpgsqlException or IOException or TimeoutException or SocketException)
        {
            if (PostgresFailure.IsLost(failure))
            {
                // the others in the pool have probably died with it
                _source.Clear();
            }

            throw PostgresFailure.ToIOException(failure);
        }
        finally
        {
            _connections.Release();
        }
    }
}
