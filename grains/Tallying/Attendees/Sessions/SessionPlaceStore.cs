namespace Actors.Tallying.Attendees;

/// <summary>The places of one session that tickets of one type take although it is not theirs.</summary>
/// <param name="Awaited">Those of them that are held for people who have not come.</param>
internal sealed record PlacesWithoutSession(Guid SessionId, string? Type, int Taken, int Awaited);

/// <summary>Counts the places that other tickets than a session's own hold there, or fill by entering.</summary>
/// <remarks>Read a session's total from <see cref="ISignUpGrain"/>, which adds its own tickets and sign-ups.</remarks>
public sealed class SessionPlaceStore(
    Tables tables,
    EventSessionStore sessionStore,
    SessionRunStore runs,
    AttendanceIndex index,
    TimeProvider time
)
{
    /// <summary>The condition that <c>@campaign</c> has a ticket without a session. An index finds those.</summary>
    internal static readonly string HasTicketsWithoutSessionSql =
        $"EXISTS ({AttendeeFilterSql.SelectTicketsWithoutSession})";

    /// <summary>A ticket that is being replaced keeps its places between its revocation and the new ticket.</summary>
    private static readonly string s_periodSql = $"""
        {ExpectationSql.From("c")} AS held_from,
        CASE WHEN c.is_replacement_started THEN coalesce(c.validity_end, {long.MaxValue})
          ELSE {ExpectationSql.Until("c")} END AS held_until,
        coalesce(NOT c.is_replacement_started AND c.withdrawn_at = {ExpectationSql.Until("c")}, FALSE) AS is_withdrawn
        """;

    /// <summary>Counts the tickets that take a place in a session, and whose holders have not come.</summary>
    /// <param name="atDoor">Certificates whose holders have come, although their entries may not be stored yet.</param>
    public async Task<int> CountAwaitedAsync(
        string campaign,
        EntryRules rules,
        EventSession session,
        IEnumerable<Guid> atDoor,
        CancellationToken cancellationToken
    )
    {
        var own = await tables.FindAsync<int>(
            $"""
            SELECT count(*) FROM tally_certificate c
            WHERE c.session_id IS NOT NULL AND c.session_id = @Id AND c.revoked = FALSE
              AND c.certificate NOT IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND NOT EXISTS (SELECT 1 FROM tally_event e
                WHERE e.certificate = c.certificate AND e.passage = {PassageSql.Entry} AND e.time >= @earliest
                  AND coalesce(e.session_id, @Id) = @Id AND {PassageSql.IsNotUndone("e")})
            """,
            new
            {
                session.Id,
                ids = ColumnTypes.ToJson(atDoor.Select(wanted => new { wanted })),
                earliest = ColumnTypes.ToTicks(AttendanceRules.GetOwnPeriod(rules, session).From),
                staff = Guid.Empty,
            },
            cancellationToken
        );
        var others = await CountAsync(campaign, rules, [session], hasTicketsWithoutSession: true, cancellationToken);
        return own + others.Sum(places => places.Awaited);
    }

    /// <summary>Returns parts, which add up to the numbers of each session and type.</summary>
    /// <param name="hasTicketsWithoutSession">False saves work, if <see cref="HasTicketsWithoutSessionSql"/> is.</param>
    internal async Task<List<PlacesWithoutSession>> CountAsync(
        string campaign,
        EntryRules rules,
        IEnumerable<EventSession> sessions,
        bool hasTicketsWithoutSession,
        CancellationToken cancellationToken
    )
    {
        var held = sessions.Where(session => !session.IsCalledOff).ToDictionary(session => session.Id);
        List<PlacesWithoutSession> parts = [];
        if (held.Count == 0)
        {
            return parts;
        }

        var holders = hasTicketsWithoutSession
            ? await GroupHoldersAsync(campaign, GetSpan(held.Values), cancellationToken)
            : [];
        foreach (var type in holders.GroupBy(group => group.TicketType))
        {
            foreach (var session in held.Values.Where(session => Expectation.AdmitsType(rules, type.Key, session)))
            {
                var count = type.Where(group => group.ToExpectation().Covers(session)).Sum(group => group.Count);
                parts.Add(new(session.Id, type.Key, Taken: count, Awaited: count));
            }
        }

        var begun = held.Values.Where(session => MayHaveVisits(session, rules)).ToList();
        foreach (
            var group in await GroupEntrantsAsync(campaign, rules, begun, hasTicketsWithoutSession, cancellationToken)
        )
        {
            var session = held[group.SessionId!.Value];
            parts.Add(
                group.ToExpectation().HoldsPlaceAt(session, rules)
                    ? new(session.Id, group.TicketType, Taken: 0, Awaited: -group.Count)
                    : new(session.Id, group.TicketType, Taken: group.Count, Awaited: 0)
            );
        }

        return parts;
    }

    /// <remarks>A session that was moved to later in the day keeps the visits that it had.</remarks>
    private bool MayHaveVisits(EventSession session, EntryRules rules)
    {
        var now = time.GetUtcNow();
        return session.Start <= now + AttendanceRules.MaxEntryDistance
            || (session.Revision > 0 && AttendanceRules.GetOwnPeriod(rules, session).From <= now);
    }

    private static TimeWindow GetSpan(IReadOnlyCollection<EventSession> sessions) =>
        new(sessions.Min(session => session.Start), sessions.Max(session => session.End));

    /// <summary>Returns a query that groups tickets by all that their <see cref="Expectation"/> depends on.</summary>
    /// <remarks>Periods are cut to the span that matters, so that tickets issued before it share a group.</remarks>
    private static string GroupSql(string tickets) =>
        $"""
            SELECT session_id, ticket_type, scope, period_from, period_until, is_withdrawn,
              count(DISTINCT ticket) AS count FROM (
              SELECT session_id, ticket_type, scope, ticket, is_withdrawn,
                CASE WHEN held_from < starts_at THEN starts_at WHEN held_from > ends_at THEN ends_at
                  ELSE held_from END AS period_from,
                CASE WHEN held_until > ends_at THEN ends_at WHEN held_until < starts_at THEN starts_at
                  ELSE held_until END AS period_until
              FROM ({tickets}) AS tickets) AS cut
            GROUP BY session_id, ticket_type, scope, period_from, period_until, is_withdrawn
            """;

    /// <summary>Reads the tickets for every session once, however many sessions are counted.</summary>
    private ValueTask<ImmutableArray<TicketGroup>> GroupHoldersAsync(
        string campaign,
        TimeWindow span,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<TicketGroup>(
            GroupSql(
                $"""
                SELECT c.session_id, c.ticket_type, c.scope, c.certificate AS ticket, {s_periodSql},
                  CAST(@from AS bigint) AS starts_at, CAST(@until AS bigint) AS ends_at
                FROM tally_certificate c
                WHERE c.campaign = @campaign AND {ExpectationSql.IsForEverySession("c")}
                  AND NOT {TicketSql.IsReplaced("c")}
                """
            ),
            new
            {
                campaign,
                from = ColumnTypes.ToTicks(span.From),
                until = ColumnTypes.ToTicks(span.Until),
            },
            cancellationToken
        );

    /// <summary>Reads the tickets that have entered for each of some sessions, other than its own.</summary>
    private async Task<ImmutableArray<TicketGroup>> GroupEntrantsAsync(
        string campaign,
        EntryRules rules,
        List<EventSession> sessions,
        bool hasTicketsWithoutSession,
        CancellationToken cancellationToken
    )
    {
        if (sessions.Count == 0)
        {
            return [];
        }

        // Behind a large backlog, the latest entries are left out. Sign-up must not stop for them.
        await index.TryCatchUpAsync(campaign, cancellationToken);
        var irregular = await IrregularEntry.ListAsync(tables, campaign, GetSpan(sessions), cancellationToken);
        if (irregular.IsEmpty && !hasTicketsWithoutSession)
        {
            return [];
        }

        var around = SessionSelection.GetSurroundings(GetSpan(sessions));
        var dates = new AttendanceRules(
            rules,
            await sessionStore.ListAsync(campaign, around, EventSession.MaxPerCampaign, cancellationToken),
            await runs.ListAsync(campaign, around, cancellationToken)
        );
        var windows =
            from session in hasTicketsWithoutSession ? sessions : []
            from window in dates.ListEntryWindows(session)
            select new
            {
                session.Id,
                EntriesFrom = ColumnTypes.ToTicks(window.From),
                EntriesUntil = ColumnTypes.ToTicks(window.Until),
            };
        var visits =
            from entry in irregular
            join session in sessions on entry.FindSession(dates) equals session.Id
            where session.Id != entry.TicketSessionId
            select new { session.Id, entry.Certificate };
        return await tables.ListAsync<TicketGroup>(
            GroupSql(SelectEntrantsSql()),
            new
            {
                campaign,
                windows = ColumnTypes.ToJson(windows),
                visits = ColumnTypes.ToJson(visits),
                zones = ColumnTypes.ToJson(rules.Zones.Select(zone => zone.Id)),
            },
            cancellationToken
        );
    }

    /// <remarks>A ticket for another session holds no place in this one, like a ticket for any session.</remarks>
    private string SelectEntrantsSql()
    {
        const string WindowColumns = "id uuid, entries_from bigint, entries_until bigint";
        var columns = $"""
            s.id AS session_id, c.ticket_type, {TicketSql.TicketId(
                "c"
            )} AS ticket, {s_periodSql}, s.starts_at, s.ends_at,
            CASE WHEN c.session_id IS NULL THEN c.scope ELSE {(int)SessionScope.Any} END AS scope
            """;
        return $"""
            SELECT {columns} FROM {tables.JsonRowsSql("@windows", WindowColumns)}
              CROSS JOIN tally_session s CROSS JOIN tally_entry e CROSS JOIN tally_certificate c
            WHERE s.id = item.id AND e.campaign = @campaign AND e.zone IN {tables.JsonValuesSql("@zones")}
              AND e.time >= item.entries_from AND e.time < item.entries_until AND NOT e.is_irregular
              AND c.certificate = e.certificate AND c.session_id IS NULL
            UNION ALL SELECT {columns} FROM {tables.JsonRowsSql("@visits", "id uuid, certificate uuid")}
              CROSS JOIN tally_session s CROSS JOIN tally_certificate c
            WHERE s.id = item.id AND c.certificate = item.certificate
            """;
    }

    /// <param name="SessionId">The session that the tickets have entered for, or null.</param>
    private sealed record TicketGroup(
        Guid? SessionId,
        string? TicketType,
        SessionScope Scope,
        DateTimeOffset PeriodFrom,
        DateTimeOffset PeriodUntil,
        bool IsWithdrawn,
        int Count
    )
    {
        public Expectation ToExpectation() =>
            Expectation.Create(
                sessionId: null,
                Scope,
                TicketType,
                new(PeriodFrom, PeriodUntil),
                issuedAt: PeriodFrom,
                isValid: !IsWithdrawn,
                withdrawnAt: IsWithdrawn ? PeriodUntil : null
            );
    }
}
