using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// Remembers whose database this is and how far it had come, and refuses every new connection to one that is another or
/// further back: its writes would be built on what is no longer stored.
/// </summary>
/// <param name="replaced">Called when it has found that out, each time.</param>
internal sealed class GenerationGuard(Action<DatabaseRestoredException>? replaced = null) : IDisposable
{
    // Flushed, because a crash may take back what was only inserted into the log.
    private const string Query =
        "SELECT g.id, g.counter, (SELECT system_identifier FROM pg_control_system()) AS system, "
        + "left(pg_walfile_name(pg_current_wal_flush_lsn()), 8) AS timeline, (pg_current_wal_flush_lsn() - '0/0')::bigint AS flushed FROM storage_generation g";

    // One look at a time: two answers that cross would look like a step back.
    private readonly SemaphoreSlim _turn = new(1);
    private Seen? _seen;
    private volatile DatabaseRestoredException? _replaced;

    /// <summary>Looks at the database for the first time, and leaves a mark that a backup taken before does not have.</summary>
    public void Arm(NpgsqlConnection connection)
    {
        connection.Execute("UPDATE storage_generation SET counter = counter + 1");
        _seen = connection.QuerySingle<Seen>(Query);
    }

    public async Task CheckAsync(NpgsqlConnection connection)
    {
        ThrowIfReplaced();
        await _turn.WaitAsync();
        try
        {
            if (_seen is { } before)
            {
                var now = await LookAsync(connection);
                _seen = Difference(before, now) is { } what ? throw new DatabaseRestoredException(what) : now;
            }
        }
        catch (DatabaseRestoredException why)
        {
            // For good: a moment later its log may have grown past the place.
            Refuse(why);
            throw;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Nothing is read or written any more.</summary>
    public void Refuse(DatabaseRestoredException why)
    {
        _replaced = why;
        replaced?.Invoke(why);
    }

    public void ThrowIfReplaced()
    {
        if (_replaced is { } why)
        {
            throw new DatabaseRestoredException("see the first failure", why);
        }
    }

    public void Dispose() => _turn.Dispose();

    private static async Task<Seen> LookAsync(NpgsqlConnection connection)
    {
        try
        {
            return await connection.QueryFirstOrDefaultAsync<Seen>(Query)
                ?? throw new DatabaseRestoredException("its tables are empty");
        }
        catch (PostgresException missing) when (missing.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            throw new DatabaseRestoredException("its tables are gone", missing);
        }
    }

    private static string? Difference(Seen before, Seen now) =>
        now.Id != before.Id ? "it is another database"
        : now.Counter < before.Counter ? $"its generation is {now.Counter}, and {before.Counter} was seen before"
        : now.System == before.System && now.Timeline == before.Timeline && now.Flushed < before.Flushed
            ? "its log ends before a place that was seen before"
        : null;

    private sealed record Seen(Guid Id, long Counter, long System, string Timeline, long Flushed);
}

/// <summary>The database is not the one that this process wrote to, or an older copy of it. The process must end: what it remembers is not stored there.</summary>
internal sealed class DatabaseRestoredException(string what, Exception? inner = null)
    : IOException(
        $"The database was replaced behind this process: {what}. Stop every silo and api process of this cluster before a backup is restored, then start them again.",
        inner
    );
