namespace Actors.Tallying.Sources;

/// <summary>Reads the tickets that take places, for <see cref="PlaceStore"/>.</summary>
internal sealed class PlaceTicketStore(Tables tables, TimeProvider time)
{
    private const int MaxChangesToFollow = 500;
    private const string SelectCountsSql =
        "SELECT c.session_id, c.ticket_type, count(*) AS count FROM tally_certificate c";
    private const string GroupBySql = "GROUP BY c.session_id, c.ticket_type";

    /// <summary>The condition that the ticket <c>c</c> takes a place that no earlier count can include.</summary>
    private const string IsNewSql = "(coalesce(c.revision, 0) = 1 AND NOT c.revoked AND c.ticket_id IS NULL)";

    /// <summary>
    /// The condition that an offline reader reported an entry only after the ticket <c>c</c> was revoked. Its place
    /// was given back in the belief that it was unused.
    /// </summary>
    private static readonly string s_wasUsedUnnoticedSql = $"""
        NOT {TicketSql.IsReplaced("c")}
        AND EXISTS (SELECT 1 FROM tally_event e
          WHERE e.certificate = c.certificate AND e.passage = {PassageSql.Entry} AND {PassageSql.IsNotUndone("e")}
            AND NOT EXISTS (SELECT 1 FROM tally_event later
              WHERE later.certificate = e.certificate AND later.id > e.id AND later.type = {(int)
            TallyEventType.Revoked}))
        """;

    private static readonly string s_keepsPlaceIfRevokedSql =
        $"((c.is_replacement_started AND NOT {TicketSql.IsReplaced("c")}) OR ({s_wasUsedUnnoticedSql}))";

    private static readonly string s_countWithoutSessionSql = $"""
        {SelectCountsSql} WHERE c.campaign = @campaign AND c.session_id IS NULL
          AND (c.change <= @Change OR NOT {IsNewSql}) AND (NOT c.revoked OR {s_keepsPlaceIfRevokedSql}) {GroupBySql}
        """;

    /// <summary>
    /// A list of sessions can have a year's tickets. An index counts the unrevoked ones, so that only the rows of new
    /// and revoked tickets are read. CASE keeps the second part off that index.
    /// </summary>
    private string CountInSessionsSql =>
        $"""
            SELECT session_id, ticket_type, CAST(sum(count) AS integer) AS count FROM (
              {SelectCountsSql} WHERE c.session_id IS NOT NULL AND c.session_id IN ({WantedSql})
                AND c.revoked = FALSE {GroupBySql}
              UNION ALL SELECT c.session_id, c.ticket_type, -1 FROM tally_certificate c
              WHERE c.campaign = @campaign AND c.change > @Change AND {IsNewSql}
                AND CASE WHEN c.session_id IN ({WantedSql}) THEN 1 ELSE 0 END = 1
              UNION ALL {SelectCountsSql} WHERE c.session_id IS NOT NULL AND c.session_id IN ({WantedSql})
                AND c.revoked = TRUE AND {s_keepsPlaceIfRevokedSql} {GroupBySql}) AS parts
            GROUP BY session_id, ticket_type HAVING sum(count) > 0
            """;

    private string WantedSql => $"SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}";

    /// <summary>Adds new tickets to an earlier count. After any other change, it returns an empty count.</summary>
    public async Task<TicketCensus> FollowAsync(
        string campaign,
        TicketCensus? known,
        long change,
        long lastEvent,
        CancellationToken cancellationToken
    )
    {
        var empty = new TicketCensus(new PlaceTally(), change, lastEvent);
        if (known is null || change < known.Change)
        {
            return empty;
        }

        if (known.LastEvent < lastEvent && await HasScansOfRevokedAsync(campaign, known.LastEvent, cancellationToken))
        {
            return empty;
        }

        // Later changes are read too, because a ticket that has changed again is no longer before the position.
        var changes = known.Change == change ? [] : await ListChangesAsync(campaign, known.Change, cancellationToken);
        if (changes.Length == MaxChangesToFollow || changes.Any(ticket => !ticket.IsNew))
        {
            return empty;
        }

        foreach (var ticket in changes.Where(row => row.Change <= change && known.Sessions.Contains(row.SessionId)))
        {
            known.Places.Add(ticket.TicketType, 1, ticket.SessionId);
        }

        return known with
        {
            Change = change,
            LastEvent = lastEvent,
        };
    }

    /// <summary>Adds the sessions that a count lacks. New tickets after its position are left to the next.</summary>
    /// <remarks>A ticket that is being replaced keeps its place between its revocation and the new ticket.</remarks>
    /// <param name="sessions">Only null in an event without sessions.</param>
    public async Task CountAsync(
        string campaign,
        TicketCensus census,
        IEnumerable<Guid?> sessions,
        CancellationToken cancellationToken
    )
    {
        var missing = sessions.Where(session => !census.Sessions.Contains(session)).ToList();
        if (missing.Count == 0)
        {
            return;
        }

        var rows = await tables.ListAsync<CountRow>(
            missing is [null] ? s_countWithoutSessionSql : CountInSessionsSql,
            new
            {
                campaign,
                census.Change,
                ids = ToJson(missing.OfType<Guid>()),
                staff = Guid.Empty,
            },
            cancellationToken
        );
        AddTo(census.Places, rows);
        census.Sessions.UnionWith(missing);
    }

    /// <inheritdoc cref="PlaceSnapshot.TicketsBeingIssued"/>
    public async Task<PlaceTally> CountBeingIssuedAsync(
        string campaign,
        TicketCensus census,
        CancellationToken cancellationToken
    )
    {
        // The addition keeps SQLite from reading the campaign's tickets in the order of their changes.
        var rows = await tables.ListAsync<CountRow>(
            $"""
            SELECT c.session_id, c.ticket_type, count(*) AS count FROM tally_sign_up s CROSS JOIN tally_certificate c
            WHERE s.campaign = @campaign AND s.state = {(int)SignUpState.Issuing}
              AND c.campaign = s.campaign AND c.booking = s.booking AND NOT c.revoked AND c.change + 0 <= @Change
            GROUP BY c.session_id, c.ticket_type
            """,
            new { campaign, census.Change },
            cancellationToken
        );
        var tally = new PlaceTally();
        AddTo(tally, rows);
        return tally;
    }

    /// <summary>Returns the upcoming tickets of sign-ups' mailboxes, and others that go to their addresses.</summary>
    public async Task<ImmutableArray<OwnedPlace>> ListOwnedAsync(
        List<Guid> signUps,
        CancellationToken cancellationToken
    )
    {
        const string Columns = "own.mailbox, c.certificate, c.session_id, c.ticket_type, c.data, c.metadata, c.blocked";
        const string IsUpcoming = "NOT c.revoked AND (c.validity_end IS NULL OR c.validity_end > @now)";
        if (signUps.Count == 0)
        {
            return [];
        }

        var rows = await tables.ListAsync<OwnedRow>(
            $"""
            SELECT {Columns}, TRUE AS is_from_sign_up
            FROM tally_sign_up own CROSS JOIN tally_sign_up s CROSS JOIN tally_certificate c
            WHERE own.id IN ({WantedSql}) AND s.campaign = own.campaign AND s.mailbox = own.mailbox
              AND s.state = {(int)SignUpState.Booked} AND c.campaign = s.campaign AND c.booking = s.booking
              AND {IsUpcoming}
            UNION ALL SELECT {Columns}, FALSE FROM tally_sign_up own CROSS JOIN tally_certificate c
            WHERE own.id IN ({WantedSql}) AND c.campaign = own.campaign
              AND {TicketStore.RecipientKeySql} = lower(own.email) AND {IsUpcoming}
              AND coalesce((SELECT s.mailbox FROM tally_sign_up s
                WHERE s.campaign = c.campaign AND s.booking = c.booking LIMIT 1), '') <> own.mailbox
            """,
            new { ids = ToJson(signUps), now = time.GetUtcNow() },
            cancellationToken
        );
        return [.. rows.Distinct().Select(row => row.ToPlace())];
    }

    private static string ToJson(IEnumerable<Guid> ids) => ColumnTypes.ToJson(ids.Select(wanted => new { wanted }));

    private static void AddTo(PlaceTally tally, ImmutableArray<CountRow> rows)
    {
        foreach (var row in rows)
        {
            tally.Add(row.TicketType, row.Count, row.SessionId);
        }
    }

    private ValueTask<ImmutableArray<ChangeRow>> ListChangesAsync(
        string campaign,
        long after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ChangeRow>(
            $"""
            SELECT c.change, c.session_id, c.ticket_type, {IsNewSql} AS is_new FROM tally_certificate c
            WHERE c.campaign = @campaign AND c.change > @after ORDER BY c.change LIMIT {MaxChangesToFollow}
            """,
            new { campaign, after },
            cancellationToken
        );

    private async Task<bool> HasScansOfRevokedAsync(string campaign, long after, CancellationToken cancellationToken) =>
        await tables.FindAsync<int>(
            """
            SELECT count(*) FROM tally_event e WHERE e.campaign = @campaign AND e.id > @after
              AND (SELECT c.revoked FROM tally_certificate c WHERE c.certificate = e.certificate)
            """,
            new { campaign, after },
            cancellationToken
        ) > 0;

    private sealed record ChangeRow(long Change, Guid? SessionId, string? TicketType, bool IsNew);

    private sealed record CountRow(Guid? SessionId, string? TicketType, int Count);

    private sealed record OwnedRow(
        string Mailbox,
        Guid Certificate,
        Guid? SessionId,
        string? TicketType,
        string Data,
        string Metadata,
        bool Blocked,
        bool IsFromSignUp
    )
    {
        public OwnedPlace ToPlace()
        {
            var holder = TicketHolder.Read(
                ColumnTypes.FromJson<ImmutableArray<TextPair>>(Data),
                ColumnTypes.FromJson<ImmutableArray<TextPair>>(Metadata)
            );
            return new(Mailbox, SessionId, TicketType, holder.Name.Full, IsFromSignUp, Blocked, Certificate);
        }
    }
}
