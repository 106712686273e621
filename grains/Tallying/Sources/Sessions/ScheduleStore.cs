namespace Actors.Tallying.Sources;

/// <summary>Finds the sessions that are unused, and the work that changes to sessions leave.</summary>
public sealed class ScheduleStore(Tables tables, EventSessionStore sessions, SessionWriter writer, TimeProvider time)
{
    /// <summary>The condition that a call-off would email a holder for whom no one has chosen a scope.</summary>
    /// <remarks>Deleting all sessions takes back their addition, and gives the event its own dates again.</remarks>
    private static readonly string s_expectsUnchosenSql = $"""
        (NOT is_called_off AND ends_at > @now
          AND EXISTS (SELECT 1 FROM tally_session kept WHERE kept.campaign = @campaign
            AND (kept.starts_at < @From OR kept.starts_at >= @Until
              OR EXISTS (SELECT 1 FROM tally_certificate own WHERE own.session_id = kept.id)))
          AND EXISTS (SELECT 1 FROM tally_certificate c
            WHERE c.campaign = @campaign AND {TicketSql.HasNoSession("c")} AND {CertificateRow.RecipientSql} IS NOT NULL
              AND {ExpectationSql.Covers("c", "tally_session.starts_at", "tally_session.ends_at")}))
        """;

    /// <summary>The condition that a person came with a ticket that has moved on, or that has no session.</summary>
    private static readonly string s_wasVisitedSql = $"""
        (EXISTS (SELECT 1 FROM tally_entry e
            WHERE e.campaign = @campaign AND e.is_irregular AND e.session_id = tally_session.id
              AND e.time >= tally_session.starts_at - {TimeSpan.TicksPerDay}
              AND e.time < tally_session.ends_at + {TimeSpan.TicksPerDay})
          OR EXISTS (SELECT 1 FROM tally_entry e
            WHERE e.campaign = @campaign AND e.zone = '{Zone.MainId}' AND e.session_id = @none
              AND e.time >= tally_session.starts_at AND e.time < tally_session.ends_at))
        """;

    /// <summary>A booked sign-up is where its tickets are, and a ticket for every session uses each that is held.</summary>
    /// <remarks>A call-off is announced from its session's row, so that row stays until the emails have left.</remarks>
    private static readonly string s_isUnusedSql = $"""
        campaign = @campaign AND starts_at >= @From AND starts_at < @Until
        AND NOT EXISTS (SELECT 1 FROM tally_certificate c WHERE c.session_id = tally_session.id)
        AND NOT EXISTS (
          SELECT 1 FROM tally_sign_up u WHERE u.session_id = tally_session.id AND u.state < {(int)SignUpState.Booked})
        AND (is_called_off OR NOT EXISTS (SELECT 1 FROM tally_certificate c
          WHERE c.campaign = @campaign AND {ExpectationSql.IsForEverySession("c")}
            AND {ExpectationSql.Covers("c", "tally_session.starts_at", "tally_session.ends_at")}))
        AND NOT {s_expectsUnchosenSql} AND NOT {s_wasVisitedSql}
        AND (NOT is_called_off OR (coalesce(follow_up_at, 1) <> {SessionWriter.FirstPass}
          AND coalesce(call_off_id, id) NOT IN (
            SELECT coalesce(named.call_off_id, named.id)
            FROM tally_message l JOIN tally_session named ON named.id = l.session_id
            WHERE l.campaign = @campaign AND EXISTS (SELECT 1 FROM tally_outbox m
              WHERE m.message = l.id AND m.state IN ({(int)OutboxState.Requested}, {(int)OutboxState.Queued})))))
        """;

    /// <summary>Counts the sessions that start in a period and have no ticket, sign-up or visit.</summary>
    public ValueTask<int> CountUnusedAsync(string campaign, TimeWindow period, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            $"SELECT count(*) FROM tally_session WHERE {s_isUnusedSql}",
            new
            {
                campaign,
                period.From,
                period.Until,
                now = time.GetUtcNow(),
                none = Guid.Empty,
            },
            cancellationToken
        );

    /// <inheritdoc cref="IEventSessionsGrain.DeleteUnusedAsync"/>
    internal Task<int> DeleteUnusedAsync(
        string campaign,
        TimeWindow period,
        Guid? id,
        CancellationToken cancellationToken
    )
    {
        var unused = new SqlStatement(
            $"SELECT id FROM tally_session WHERE {s_isUnusedSql} {(id is null ? "" : "AND id = @id")}",
            new
            {
                campaign,
                period.From,
                period.Until,
                now = time.GetUtcNow(),
                none = Guid.Empty,
                id,
            }
        );
        return writer.DeleteAsync(campaign, unused, cancellationToken);
    }

    /// <summary>Returns the follow-up that is due first, or null if no session needs one.</summary>
    internal async Task<ScheduleFollowUp?> FindFollowUpAsync(string campaign, CancellationToken cancellationToken)
    {
        var row = await tables.FindAsync<FollowUpRow>(
            $"""
            SELECT id, follow_up_text, is_notice_due, nullif(follow_up_at, {SessionWriter.FirstPass}) AS repeat_at,
              call_off_id, notifies_not_chosen
            FROM tally_session WHERE campaign = @campaign AND follow_up_at IS NOT NULL
            ORDER BY follow_up_at, CASE WHEN call_off_id = id THEN 0 ELSE 1 END LIMIT 1
            """,
            new { campaign },
            cancellationToken
        );
        return row is not null && await sessions.FindAsync(campaign, row.Id, cancellationToken) is { } session
            ? new(session, row.FollowUpText, row.RepeatAt, row.IsNoticeDue)
            {
                CallOffId = row.CallOffId,
                NotifiesNotChosen = row.NotifiesNotChosen,
            }
            : null;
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

    /// <summary>Returns the tickets whose stay a session's new times can change, including any for all dates.</summary>
    internal async Task<ImmutableArray<Guid>> ListEnteredTicketsAsync(
        string campaign,
        EventSession session,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var validity = session.GetValidity();
        if (now - validity.Until >= Passage.LateExitPeriod)
        {
            return [];
        }

        // A stay that reaches into the session began at most a day, which can have 25 hours, before its doors open.
        var since = LogPositionCounter.GetPositionAt(validity.From.AddHours(-25));
        return await tables.ListAsync<Guid>(
            $"""
            SELECT DISTINCT e.certificate FROM tally_event e
            WHERE e.campaign = @campaign AND e.id > @since AND e.passage = {PassageSql.Entry}
              AND (e.session_id = @Id OR EXISTS (SELECT 1 FROM tally_certificate c
                WHERE c.certificate = e.certificate AND coalesce(c.session_id, @Id) = @Id))
            """,
            new
            {
                campaign,
                since,
                session.Id,
            },
            cancellationToken
        );
    }

    private sealed record FollowUpRow(
        Guid Id,
        string? FollowUpText,
        DateTimeOffset? RepeatAt,
        bool IsNoticeDue,
        Guid? CallOffId,
        bool NotifiesNotChosen
    );
}
