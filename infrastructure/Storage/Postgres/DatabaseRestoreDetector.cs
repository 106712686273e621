using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// Detects that the PostgreSQL database was replaced, restored or failed over, and starts a new epoch.
/// </summary>
/// <remarks>
/// Each new connection and each run of <see cref="EpochMonitor"/> compares the server's state with the previous one.
/// If the database may have lost a write, all further access is rejected, because this process's memory may be ahead of
/// it.
/// </remarks>
/// <param name="onReplaced">Called each time a replacement is detected.</param>
internal sealed class DatabaseRestoreDetector(Action<DatabaseRestoredException>? onReplaced = null)
{
    /// <summary>The time of the last log position or heartbeat that survived. Positions count microseconds.</summary>
    private const string LastWriteSql =
        "nullif(greatest((SELECT max(place) * 10 FROM log_head), (SELECT max(seen_at) FROM cluster_process)), 0)";

    // Of several processes that see the same change, only the first finds the old location and inserts the epoch.
    private const string BeginEpochSql = $"""
        WITH moved AS (UPDATE storage_generation SET location = @Location WHERE location = @StoredLocation RETURNING 1)
        {EpochStore.InsertSql} SELECT {EpochStore.NextNumberSql}, gen_random_uuid(), @now, @reason,
          CASE WHEN @mayHaveLost THEN {LastWriteSql} END, @mayHaveLost, NULL
        FROM moved
        """;

    private PostgresState? _lastState;
    private volatile DatabaseRestoredException? _replacedException;

    /// <summary>
    /// Increments the generation counter in the database. A restore of any earlier backup then lowers the counter and
    /// is detected. Also starts a new epoch if the database has moved since it was last used.
    /// </summary>
    public void Initialize(NpgsqlConnection connection)
    {
        connection.Execute("UPDATE storage_generation SET counter = counter + 1");
        var state = connection.QuerySingle<PostgresState>(PostgresState.Query);
        if (state.StoredLocation is null)
        {
            connection.Execute(
                "UPDATE storage_generation SET location = @Location WHERE location IS NULL",
                new { state.Location }
            );
        }
        else if (CreateBeginEpochCommand(state, mayHaveLost: true) is { } command)
        {
            connection.Execute(command);
        }

        Volatile.Write(ref _lastState, state);
    }

    /// <summary>Throws if the database may have lost a write since the previous check.</summary>
    /// <returns>The current state, or null before <see cref="Initialize"/>.</returns>
    public async Task<PostgresState?> CheckAsync(NpgsqlConnection connection)
    {
        ThrowIfReplaced();

        // Take the previous state before the query. A state that a concurrent check stores meanwhile can be newer than
        // this one's result, which would then look like a restore.
        if (Volatile.Read(ref _lastState) is not { } previous)
        {
            return null;
        }

        try
        {
            var current = await ReadStateAsync(connection);
            if (current.FindLossSince(previous) is { } reason)
            {
                throw new DatabaseRestoredException(reason);
            }

            Interlocked.CompareExchange(ref _lastState, current, previous);
            return current;
        }
        catch (DatabaseRestoredException exception)
        {
            // Remember the failure. A later check might pass, because the WAL soon grows past the recorded position.
            MarkReplaced(exception);
            throw;
        }
    }

    /// <summary>Starts a new epoch if the last check found a failover that this process can survive.</summary>
    public async Task RecordFailoverAsync(NpgsqlConnection connection)
    {
        if (
            Volatile.Read(ref _lastState) is { } state
            && CreateBeginEpochCommand(state, mayHaveLost: false) is { } command
        )
        {
            await connection.ExecuteAsync(command);
        }
    }

    /// <summary>Marks the database as replaced, which blocks all further reads and writes.</summary>
    public void MarkReplaced(DatabaseRestoredException exception)
    {
        _replacedException = exception;
        onReplaced?.Invoke(exception);
    }

    public void ThrowIfReplaced()
    {
        if (_replacedException is { } cause)
        {
            throw new DatabaseRestoredException("see the earlier error", cause);
        }
    }

    private static CommandDefinition? CreateBeginEpochCommand(PostgresState state, bool mayHaveLost)
    {
        if (state.FindNewEpochReason() is not { } reason)
        {
            return null;
        }

        var parameters = new
        {
            state.Location,
            state.StoredLocation,
            now = ColumnTypes.ToTicks(TimeProvider.System.GetUtcNow()),
            reason = (int)reason,
            mayHaveLost,
        };
        return new CommandDefinition(BeginEpochSql, parameters);
    }

    private static async Task<PostgresState> ReadStateAsync(NpgsqlConnection connection)
    {
        try
        {
            return await connection.QueryFirstOrDefaultAsync<PostgresState>(PostgresState.Query)
                ?? throw new DatabaseRestoredException("its tables are empty");
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            throw new DatabaseRestoredException("its tables are missing", exception);
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UndefinedColumn)
        {
            throw new DatabaseRestoredException("its tables are those of an older version", exception);
        }
    }
}
