namespace Actors.Tallying.Events;

/// <summary>Changes and deletes sessions for <see cref="IEventSessionsGrain"/>.</summary>
public sealed class SessionWriter(Tables tables)
{
    /// <summary>The value of <c>follow_up_at</c> for the first pass over a session's tickets.</summary>
    internal const int FirstPass = 0;

    /// <summary>Stores a session's times and places. New times raise its revision and call for a follow-up.</summary>
    internal async Task ChangeAsync(
        EventSession session,
        CancellationToken cancellationToken,
        bool notifiesNotChosen = false
    )
    {
        const string IsMoved = "starts_at <> @Start OR ends_at <> @End";

        // Until a move has been announced, attendees know only the times before it.
        const string LeavesKnownTimes = $"({IsMoved}) AND NOT is_notice_due";
        await tables.WriteAsync(
            $"""
            UPDATE tally_session SET starts_at = @Start, ends_at = @End, places = @Places,
              is_edited = (is_edited OR {IsMoved} OR coalesce(places, -1) <> coalesce(@Places, -1)),
              revision = CASE WHEN {IsMoved} THEN revision + 1 ELSE revision END,
              former_starts_at = CASE WHEN {LeavesKnownTimes} THEN starts_at ELSE former_starts_at END,
              former_ends_at = CASE WHEN {LeavesKnownTimes} THEN ends_at ELSE former_ends_at END,
              notifies_not_chosen = CASE WHEN {LeavesKnownTimes} THEN @notifiesNotChosen
                WHEN {IsMoved} THEN (notifies_not_chosen OR @notifiesNotChosen) ELSE notifies_not_chosen END,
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
                notifiesNotChosen,
            },
            cancellationToken
        );
    }

    /// <remarks>A repeat keeps the revision, so its follow-up sends no email twice.</remarks>
    /// <param name="callOffId">The first of several sessions that share one notice, or null.</param>
    internal async Task CallOffAsync(
        IEnumerable<Guid> ids,
        string? text,
        CancellationToken cancellationToken,
        Guid? callOffId = null,
        bool notifiesNotChosen = false
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE tally_session SET is_called_off = TRUE, follow_up_at = {FirstPass}, follow_up_text = @text,
              revision = CASE WHEN is_called_off THEN revision ELSE revision + 1 END,
              call_off_id = CASE WHEN is_called_off THEN call_off_id ELSE @callOffId END,
              notifies_not_chosen = (@notifiesNotChosen OR (is_called_off AND notifies_not_chosen))
            WHERE id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
            """,
            new
            {
                ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })),
                text,
                callOffId,
                notifiesNotChosen,
            },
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

    /// <summary>Calls for a follow-up of a session that has not changed, unless one is pending.</summary>
    internal async Task RequestPassAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE tally_session SET follow_up_at = {FirstPass} WHERE id = @id AND follow_up_at IS NULL",
            new { id },
            cancellationToken
        );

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

    /// <summary>Deletes the sessions that a query selects, and returns their number.</summary>
    internal async Task<int> DeleteAsync(string campaign, SqlStatement sessions, CancellationToken cancellationToken)
    {
        var count = await tables.WriteAsync(
            [new("DELETE FROM tally_session WHERE id IN @sessions", new { sessions })],
            cancellationToken
        );

        // A series that is added again must not inherit the end of one that has no session left.
        await tables.WriteAsync(
            """
            DELETE FROM tally_series WHERE campaign = @campaign AND NOT EXISTS (
              SELECT 1 FROM tally_session s WHERE s.campaign = @campaign AND s.series_id = tally_series.id)
            """,
            new { campaign },
            cancellationToken
        );
        return count;
    }
}
