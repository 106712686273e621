using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// Detects that the PostgreSQL database was replaced or restored from a backup while this process was running.
/// </summary>
/// <remarks>
/// Each new connection checks three values. The database id must be unchanged. The generation (a count of process
/// starts) must not have decreased, nor must the write-ahead log (WAL) position. If a check fails, all further access
/// is rejected, because this process's memory no longer matches the database.
/// </remarks>
/// <param name="onReplaced">Called each time a replacement is detected.</param>
internal sealed class DatabaseRestoreDetector(Action<DatabaseRestoredException>? onReplaced = null) : IDisposable
{
    // Use the WAL flush position, not the insert position. An ordinary crash can move the insert position back, which
    // would look like a restore.
    private const string Query = """
        SELECT g.id, g.counter, (SELECT system_identifier FROM pg_control_system()) AS system,
            left(pg_walfile_name(pg_current_wal_flush_lsn()), 8) AS timeline,
            (pg_current_wal_flush_lsn() - '0/0')::bigint AS flushed
        FROM storage_generation g
        """;

    // Run one check at a time. Otherwise an older result could arrive after a newer one and look like a restore.
    private readonly SemaphoreSlim _checkLock = new(1);
    private Snapshot? _lastSnapshot;
    private volatile DatabaseRestoredException? _replacedException;

    /// <summary>
    /// Increments the generation counter in the database. A restore of any earlier backup then lowers the counter and
    /// is detected. Also records the database id, generation and WAL position for later checks.
    /// </summary>
    public void Initialize(NpgsqlConnection connection)
    {
        connection.Execute("UPDATE storage_generation SET counter = counter + 1");
        _lastSnapshot = connection.QuerySingle<Snapshot>(Query);
    }

    public async Task CheckAsync(NpgsqlConnection connection)
    {
        ThrowIfReplaced();
        await _checkLock.WaitAsync();
        try
        {
            if (_lastSnapshot is { } previous)
            {
                var current = await ReadSnapshotAsync(connection);
                if (FindMismatch(previous, current) is { } reason)
                {
                    throw new DatabaseRestoredException(reason);
                }

                _lastSnapshot = current;
            }
        }
        catch (DatabaseRestoredException exception)
        {
            // Remember the failure. A later check might pass, because the WAL soon grows past the recorded position.
            MarkReplaced(exception);
            throw;
        }
        finally
        {
            _checkLock.Release();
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

    public void Dispose() => _checkLock.Dispose();

    private static async Task<Snapshot> ReadSnapshotAsync(NpgsqlConnection connection)
    {
        try
        {
            return await connection.QueryFirstOrDefaultAsync<Snapshot>(Query)
                ?? throw new DatabaseRestoredException("its tables are empty");
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            throw new DatabaseRestoredException("its tables are missing", exception);
        }
    }

    private static string? FindMismatch(Snapshot previous, Snapshot current)
    {
        if (current.Id != previous.Id)
        {
            return "it has the id of another database";
        }

        if (current.Counter < previous.Counter)
        {
            return $"its generation is {current.Counter}, but was {previous.Counter} earlier";
        }

        var isSameTimeline = current.System == previous.System && current.Timeline == previous.Timeline;
        if (isSameTimeline && current.Flushed < previous.Flushed)
        {
            return "its write-ahead log position has moved backwards";
        }

        return null;
    }

    private sealed record Snapshot(Guid Id, long Counter, long System, string Timeline, long Flushed);
}
