namespace Actors.Tallying.Sources;

/// <summary>Changes sessions for <see cref="IEventSessionsGrain"/>, and finds the work that is left.</summary>
public sealed class ScheduleStore(Tables tables, EventSessionStore sessions)
{
    private const int FirstPass = 0;

    private const string IsUnusedSql = """
        campaign = @campaign AND starts_at >= @From AND starts_at < @Until
        AND NOT EXISTS (SELECT 1 FROM tally_certificate c WHERE c.session_id = tally_session.id)
        AND NOT EXISTS (SELECT 1 FROM tally_sign_up u WHERE u.session_id = tally_session.id)
        """;

    /// <summary>Counts the sessions that start in a period and have neither a ticket nor a sign-up.</summary>
    public ValueTask<int> CountUnusedAsync(string campaign, TimeWindow period, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            $"SELECT count(*) FROM tally_session WHERE {IsUnusedSql}",
            new
            {
                campaign,
                period.From,
                period.Until,
            },
            cancellationToken
        );

    /// <inheritdoc cref="IEventSessionsGrain.DeleteUnusedAsync"/>
    internal async Task<int> DeleteUnusedAsync(
        string campaign,
        TimeWindow period,
        Guid? id,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"DELETE FROM tally_session WHERE {IsUnusedSql} {(id is null ? "" : "AND id = @id")}",
            new
            {
                campaign,
                period.From,
                period.Until,
                id,
            },
            cancellationToken
        );

    /// <summary>Stores a session's times and places. New times raise its revision and call for a follow-up.</summary>
    internal async Task ChangeAsync(EventSession session, CancellationToken cancellationToken)
    {
        const string IsMoved = "starts_at <> @Start OR ends_at <> @End";

        // Until a move has been announced, attendees know only the times before it.
        const string LeavesKnownTimes = $"({IsMoved}) AND NOT is_notice_due";
        await tables.WriteAsync(
            $"""
            UPDATE tally_session SET starts_at = @Start, ends_at = @End, places = @Places,
              revision = CASE WHEN {IsMoved} THEN revision + 1 ELSE revision END,
              former_starts_at = CASE WHEN {LeavesKnownTimes} THEN starts_at ELSE former_starts_at END,
              former_ends_at = CASE WHEN {LeavesKnownTimes} THEN ends_at ELSE former_ends_at END,
              is_notice_due = (is_notice_due OR {IsMoved}),
              follow_up_at = CASE WHEN {IsMoved} THEN {FirstPass} ELSE follow_up_at END
            WHERE id = @Id AND NOT is_called_off
            """,
            new
            {
                session.Id,
                session.Start,
                session.End,
                session.Places,
            },
            cancellationToken
        );
    }

    /// <remarks>A repeat keeps the revision, so its follow-up sends no email twice.</remarks>
    internal async Task CallOffAsync(Guid id, string? text, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE tally_session SET is_called_off = TRUE, follow_up_at = {FirstPass}, follow_up_text = @text,
              revision = CASE WHEN is_called_off THEN revision ELSE revision + 1 END
            WHERE id = @id
            """,
            new { id, text },
            cancellationToken
        );

    /// <summary>Calls off the sessions that have not ended. The event's follow-up takes the place of theirs.</summary>
    internal async Task CallOffRemainingAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            UPDATE tally_session SET is_called_off = TRUE, revision = revision + 1, follow_up_at = NULL
            WHERE campaign = @campaign AND ends_at > @now AND NOT is_called_off
            """,
            new { campaign, now },
            cancellationToken
        );

    /// <summary>Returns the follow-up that is due first, or null if no session needs one.</summary>
    internal async Task<ScheduleFollowUp?> FindFollowUpAsync(string campaign, CancellationToken cancellationToken)
    {
        var row = await tables.FindAsync<FollowUpRow>(
            $"""
            SELECT id, follow_up_text, is_notice_due, nullif(follow_up_at, {FirstPass}) AS repeat_at FROM tally_session
            WHERE campaign = @campaign AND follow_up_at IS NOT NULL ORDER BY follow_up_at LIMIT 1
            """,
            new { campaign },
            cancellationToken
        );
        return row is not null && await sessions.FindAsync(campaign, row.Id, cancellationToken) is { } session
            ? new(session, row.FollowUpText, row.RepeatAt, row.IsNoticeDue)
            : null;
    }

    internal async Task SetNoticeDueAsync(EventSession session, bool isDue, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_session SET is_notice_due = @isDue WHERE id = @Id AND revision = @Revision",
            new
            {
                session.Id,
                session.Revision,
                isDue,
            },
            cancellationToken
        );

    /// <summary>Records a finished pass, unless the session has been moved or called off since.</summary>
    /// <param name="repeatAt">When to repeat it, or null if the work is done.</param>
    internal async Task EndPassAsync(
        EventSession session,
        DateTimeOffset? repeatAt,
        CancellationToken cancellationToken
    )
    {
        var values = repeatAt is null ? "follow_up_at = NULL, follow_up_text = NULL" : "follow_up_at = @repeatAt";
        await tables.WriteAsync(
            $"UPDATE tally_session SET {values} WHERE id = @Id AND revision = @Revision",
            new
            {
                session.Id,
                session.Revision,
                repeatAt,
            },
            cancellationToken
        );
    }

    /// <summary>Returns the tickets that have not yet followed a move or a call-off.</summary>
    /// <param name="session">The session, or null for the call-off of the event, which spares expired tickets.</param>
    internal ValueTask<ImmutableArray<Guid>> ListOutdatedTicketsAsync(
        string campaign,
        EventSession? session,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var condition = session switch
        {
            null => """
                campaign = @campaign AND ((session_id IS NULL AND (validity_end IS NULL OR validity_end > @now))
                  OR session_id IN (SELECT s.id FROM tally_session s WHERE s.campaign = @campaign AND s.is_called_off))
                """,
            { IsCalledOff: true } => "session_id = @Id",
            _ => "session_id = @Id AND NOT erased AND (validity_start <> @From OR validity_end <> @Until)",
        };
        var validity = session?.GetValidity();
        return tables.ListAsync<Guid>(
            $"SELECT certificate FROM tally_certificate WHERE {condition} AND NOT revoked",
            new
            {
                campaign,
                now,
                session?.Id,
                validity?.From,
                validity?.Until,
            },
            cancellationToken
        );
    }

    private sealed record FollowUpRow(Guid Id, string? FollowUpText, DateTimeOffset? RepeatAt, bool IsNoticeDue);
}
