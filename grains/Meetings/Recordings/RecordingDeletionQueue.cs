using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>The pending deletions of recordings. They outlive their meetings, because a server can be down.</summary>
public sealed class RecordingDeletionQueue(Tables tables) : IRemoteErasures
{
    /// <summary>Published when a deletion is queued.</summary>
    internal const string SignalName = "recording-deletions";

    private const string Columns =
        "meeting uuid, server text, started_before bigint, watch_until bigint, is_erasure integer, due_at bigint";

    /// <summary>Matches a row unless a newer request has widened it since it was read.</summary>
    private const string UnchangedSql =
        "meeting = @Meeting AND server = @Server AND started_before = @StartedBefore AND watch_until = @WatchUntil";

    public LocalizableText PendingWarning =>
        Translatable(
            "Recordings of erased meetings and participants may still be on BigBlueButton. Actors deletes "
                + "them as they become available, and keeps checking for at least 7 days after the conference."
        );

    public LocalizableText ErasedMessage =>
        Translatable(
            "The records are erased, but recordings may still be on BigBlueButton. Follow their deletion "
                + "under “Recent erasures”."
        );

    public bool Concerns(string kind) => kind is MeetingDataHandler.KindName or ParticipantDataHandler.KindName;

    public async Task<bool> HasErasuresAsync(CancellationToken cancellationToken)
    {
        var servers = await tables.ListAsync<string>(
            "SELECT server FROM meeting_recording_deletion WHERE is_erasure = @isErasure LIMIT 1",
            new { isErasure = 1 },
            cancellationToken
        );
        return !servers.IsEmpty;
    }

    /// <summary>Returns the names of the servers that have a pending deletion, including removed servers.</summary>
    public ValueTask<ImmutableArray<string>> ListServersAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            "SELECT DISTINCT server FROM meeting_recording_deletion ORDER BY server",
            parameters: null,
            cancellationToken
        );

    /// <summary>Drops all pending deletions of one server.</summary>
    public async Task RemoveServerAsync(string server, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM meeting_recording_deletion WHERE server = @server",
            new { server },
            cancellationToken
        );

    /// <summary>Adds deletions. One that is already queued for the same meeting and server is widened.</summary>
    /// <param name="isErasure">Whether an erasure waits for the deletions. They then run first.</param>
    internal async Task AddAsync(
        IEnumerable<RecordingDeletion> deletions,
        bool isErasure,
        DateTimeOffset dueAt,
        CancellationToken cancellationToken
    )
    {
        var rows = deletions.Select(deletion => new
        {
            deletion.Meeting,
            deletion.Server,
            StartedBefore = ColumnTypes.ToTicks(deletion.StartedBefore),
            WatchUntil = ColumnTypes.ToTicks(deletion.WatchUntil),
            IsErasure = isErasure ? 1 : 0,
            DueAt = ColumnTypes.ToTicks(dueAt),
        });
        await tables.WriteAndSignalAsync(
            [SignalName],
            $"""
            INSERT INTO meeting_recording_deletion ({Tables.GetColumnNames(Columns)})
            SELECT * FROM {tables.JsonRowsSql("@rows", Columns)} WHERE true
            ON CONFLICT (meeting, server) DO UPDATE
            SET {KeepGreaterSql("started_before")}, {KeepGreaterSql("watch_until")}, {KeepGreaterSql("is_erasure")},
                due_at = excluded.due_at
            """,
            new { rows = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
    }

    /// <summary>Returns when the first deletion is due, or null if there is none.</summary>
    internal ValueTask<DateTimeOffset?> FindEarliestDueTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT min(due_at) FROM meeting_recording_deletion",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the names of the servers that have a due deletion.</summary>
    internal ValueTask<ImmutableArray<string>> ListDueServersAsync(
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            "SELECT DISTINCT server FROM meeting_recording_deletion WHERE due_at <= @now",
            new { now },
            cancellationToken
        );

    /// <summary>Returns the next due deletions of one server, erasures first.</summary>
    internal ValueTask<ImmutableArray<RecordingDeletion>> ListDueAsync(
        string server,
        DateTimeOffset now,
        bool onlyErasures,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<RecordingDeletion>(
            """
            SELECT meeting, server, started_before, watch_until FROM meeting_recording_deletion
            WHERE server = @server AND due_at <= @now AND is_erasure >= @minimum
            ORDER BY is_erasure DESC, due_at LIMIT 20
            """,
            new
            {
                server,
                now,
                minimum = onlyErasures ? 1 : 0,
            },
            cancellationToken
        );

    internal async Task PostponeAsync(
        RecordingDeletion deletion,
        DateTimeOffset dueAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"UPDATE meeting_recording_deletion SET due_at = @dueAt WHERE {UnchangedSql}",
            new
            {
                deletion.Meeting,
                deletion.Server,
                deletion.StartedBefore,
                deletion.WatchUntil,
                dueAt,
            },
            cancellationToken
        );

    internal async Task RemoveAsync(RecordingDeletion deletion, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"DELETE FROM meeting_recording_deletion WHERE {UnchangedSql}",
            deletion,
            cancellationToken
        );

    private static string KeepGreaterSql(string column) =>
        $"{column} = CASE WHEN excluded.{column} > meeting_recording_deletion.{column} "
        + $"THEN excluded.{column} ELSE meeting_recording_deletion.{column} END";
}
