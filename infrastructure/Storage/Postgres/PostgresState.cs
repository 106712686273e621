namespace Actors.Storage;

/// <summary>What a process observed about the PostgreSQL server at one moment.</summary>
/// <param name="Id">The database's ID, which <c>actors restore</c> changes.</param>
/// <param name="Counter">The generation, which is a count of process starts.</param>
/// <param name="Origin">
/// The system identifier and the object IDs of the database and of a table. Physical replicas share them, whereas
/// <c>pg_restore</c> creates new ones.
/// </param>
/// <param name="Timeline">Rises with each promotion of a standby and each point-in-time recovery.</param>
/// <param name="Flushed">The position up to which the write-ahead log (WAL) is on disk.</param>
/// <param name="Replayed">
/// The WAL position at which a promoted server left the previous timeline. Null if it has been restarted since.
/// </param>
/// <param name="IsSynchronous">Whether commits wait for a standby.</param>
/// <param name="StoredLocation">The <see cref="Location"/> of the current epoch, or null if none is stored yet.</param>
/// <param name="EpochId">The <see cref="DatabaseEpoch.Id"/> of the newest stored epoch.</param>
internal sealed record PostgresState(
    Guid Id,
    long Counter,
    string Origin,
    long Timeline,
    long Flushed,
    long? Replayed,
    bool IsSynchronous,
    string? StoredLocation,
    Guid EpochId
)
{
    // Use the WAL flush position, not the insert position. An ordinary crash can move the insert position back, which
    // would look like a restore. Unlike the timeline's history file, these values need no privileges.
    public const string Query = """
        SELECT g.id, g.counter,
            concat_ws(':', (SELECT system_identifier FROM pg_control_system()),
                (SELECT oid FROM pg_database WHERE datname = current_database()), g.tableoid) AS origin,
            ('x' || left(pg_walfile_name(pg_current_wal_flush_lsn()), 8))::bit(32)::bigint AS timeline,
            (pg_current_wal_flush_lsn() - '0/0')::bigint AS flushed,
            (pg_last_wal_replay_lsn() - '0/0')::bigint AS replayed,
            current_setting('synchronous_standby_names') <> ''
                AND current_setting('synchronous_commit') NOT IN ('local', 'off') AS IsSynchronous,
            g.location AS StoredLocation,
            coalesce((SELECT id FROM storage_epoch ORDER BY number DESC LIMIT 1),
                '00000000-0000-0000-0000-000000000000') AS EpochId
        FROM storage_generation g
        """;

    public string Location => string.Create(CultureInfo.InvariantCulture, $"{Origin}/{Timeline}");

    /// <summary>Returns why a new epoch must begin, or null if the database is where it was last used.</summary>
    public EpochReason? FindNewEpochReason()
    {
        if (StoredLocation is null || StoredLocation == Location)
        {
            return null;
        }

        var hasSameOrigin = StoredLocation.StartsWith($"{Origin}/", StringComparison.Ordinal);
        return hasSameOrigin ? EpochReason.Failover : EpochReason.Restore;
    }

    /// <summary>Returns why the database may lack something that it had earlier, or null if it lacks nothing.</summary>
    public string? FindLossSince(PostgresState previous)
    {
        if (Id != previous.Id)
        {
            return "it has the id of another database";
        }

        if (Counter < previous.Counter)
        {
            return $"its generation is {Counter}, but was {previous.Counter} earlier";
        }

        if (Origin != previous.Origin)
        {
            return "its tables were restored or copied";
        }

        if (Timeline != previous.Timeline)
        {
            return FindLossInFailover(previous);
        }

        return Flushed < previous.Flushed ? "its write-ahead log position has moved backwards" : null;
    }

    /// <remarks>
    /// Comparing positions is not enough, because commits may have followed the previous observation. Only synchronous
    /// replication guarantees that the standby had those.
    /// </remarks>
    private string? FindLossInFailover(PostgresState previous)
    {
        if (!previous.IsSynchronous)
        {
            return "an asynchronous replica or a recovered backup took over, and may lack the newest writes";
        }

        var hasReplayedAll = Timeline == previous.Timeline + 1 && Replayed >= previous.Flushed;
        return hasReplayedAll ? null : "the server that took over may lack the end of the write-ahead log";
    }
}
