namespace Actors.Permits;

/// <summary>Stores the run history of scheduled jobs.</summary>
public sealed class ScheduleRunStore(Tables tables)
{
    /// <summary>Inserts or updates a run.</summary>
    internal async ValueTask WriteAsync(ScheduleRun run, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [PermitScheduler.SignalName],
            """
            INSERT INTO permit_run (id, schedule, started, ended, done, error, note)
            VALUES (@Id, @Schedule, @Started, @Ended, @Done, @Error, @Note)
            ON CONFLICT (id) DO UPDATE SET schedule = excluded.schedule, started = excluded.started,
              ended = excluded.ended, done = excluded.done, error = excluded.error, note = excluded.note
            """,
            run,
            cancellationToken
        );

    public ValueTask<ScheduleRun?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync<ScheduleRun>(
            "SELECT id, schedule, started, ended, done, error, note FROM permit_run WHERE id = @id",
            new { id },
            cancellationToken
        );

    /// <summary>Returns the latest runs of a schedule, newest first.</summary>
    public ValueTask<ImmutableArray<ScheduleRun>> ListAsync(
        string schedule,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ScheduleRun>(
            """
            SELECT id, schedule, started, ended, done, error, note FROM permit_run
            WHERE schedule = @schedule ORDER BY started DESC LIMIT @limit
            """,
            new { schedule, limit },
            cancellationToken
        );

    /// <summary>
    /// Deletes up to <paramref name="limit"/> runs that started earlier than <paramref name="before"/>, and returns how
    /// many were deleted.
    /// </summary>
    internal ValueTask<int> DeleteOldAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            "DELETE FROM permit_run WHERE id IN (SELECT id FROM permit_run WHERE started < @before LIMIT @limit)",
            new { before, limit },
            cancellationToken
        );
}
