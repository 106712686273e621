namespace Actors.Tallying.Attendees;

/// <summary>Reads the tickets for the readiness check.</summary>
/// <remarks>
/// It reads the certificates, because the attendee list lags behind just after an import. The index on
/// <c>signed_until</c> skips those of past sessions.
/// </remarks>
public sealed class ReadinessStore(Tables tables)
{
    private const string TicketsSql = $"tally_certificate c LEFT JOIN tally_outbox m ON {OutboxSql.IsOwnTicketMail}";

    /// <summary>An attendee who has another shop's barcode, or has already been at the door, needs no email.</summary>
    private const string NeedsMailSql =
        "c.barcodes IS NULL AND NOT EXISTS (SELECT 1 FROM tally_event e "
        + "WHERE e.certificate = c.certificate AND e.passage IS NOT NULL AND e.related_event IS NULL)";

    private const string IsUnexpiredSql = "(c.validity_end IS NULL OR c.validity_end > @now)";

    private static readonly string s_isUnchosenSql =
        $"c.session_id IS NULL AND c.scope = {(int)SessionScope.NotChosen}";

    private static readonly string s_classColumns =
        "coalesce(c.validity_start, 0) AS valid_from, "
        + $"coalesce(c.validity_end, {ColumnTypes.ToTicks(Entitlements.Always.Until)}) AS valid_until";

    /// <summary>Returns a number that changes with any of the campaign's certificates, but not with scans.</summary>
    public ValueTask<long> GetVersionAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            "SELECT coalesce(max(change), 0) FROM tally_certificate WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    /// <summary>Returns the classes of all usable tickets, except those of past sessions.</summary>
    public async Task<IReadOnlyList<TicketClass>> ListClassesAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync<TicketClass>(
            $"""
            SELECT c.ticket_type AS type, {s_classColumns}, count(*) AS count,
              c.session_id IS NOT NULL AS is_for_session
            FROM tally_certificate c
            WHERE c.campaign = @campaign AND {TicketStore.CanBeIssuedSql}
              AND c.signed_until > @now AND (c.session_id IS NULL OR c.validity_end > @now)
            GROUP BY 1, 2, 3, 5
            """,
            new { campaign, now },
            cancellationToken
        );

    /// <summary>Selects the tickets that have a guessable barcode.</summary>
    public Task<TicketSelection> SelectGuessableAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        SelectAsync(
            campaign,
            "EXISTS (SELECT 1 FROM tally_barcode b WHERE b.certificate = c.certificate AND b.is_guessable)",
            now,
            cancellationToken
        );

    /// <summary>Selects the tickets that have no session, and for which no one has chosen a scope.</summary>
    public Task<TicketSelection> SelectUnchosenAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) => SelectAsync(campaign, s_isUnchosenSql, now, cancellationToken);

    /// <summary>Lists the tickets of <see cref="SelectUnchosenAsync"/>.</summary>
    public async Task<IReadOnlyList<UnchosenTicket>> ListUnchosenAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync<UnchosenTicket>(
            $"""
            SELECT c.certificate, c.ticket_type FROM tally_certificate c
            WHERE c.campaign = @campaign AND c.signed_until > @now AND {TicketStore.CanBeIssuedSql}
              AND {IsUnexpiredSql} AND {s_isUnchosenSql}
            """,
            new { campaign, now },
            cancellationToken
        );

    public Task<TicketSelection> SelectUnsentAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        SelectAsync(
            campaign,
            $"{NeedsMailSql} AND {OutboxSql.TicketMailState} = {(int)OutboxState.Cancelled}",
            now,
            cancellationToken
        );

    public Task<TicketSelection> SelectUndeliveredAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        SelectAsync(
            campaign,
            $"{NeedsMailSql} AND {OutboxSql.TicketMailState} = {(int)OutboxState.Failed}",
            now,
            cancellationToken
        );

    /// <summary>Selects the tickets against which an <see cref="EarlyEntry"/> still counts.</summary>
    /// <remarks>It reads the attendee list, so let that catch up first.</remarks>
    public async Task<TicketSelection> SelectUsedEarlyAsync(
        string campaign,
        EntryRules rules,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (EarlyEntry.GetCutoff(rules) is not { } cutoff)
        {
            return TicketSelection.Of([]);
        }

        var start = new EventCalendar(rules).Span.From;
        var arrival = now > start ? now : start;
        var entries = await tables.ListAsync<EarlyEntry>(
            $"""
            SELECT e.certificate, c.ticket_type, e.zone, e.time, s.inside_until
            FROM tally_entry e JOIN tally_certificate c ON c.certificate = e.certificate
              LEFT JOIN tally_stay s ON s.certificate = e.certificate AND s.zone = e.zone
            WHERE e.campaign = @campaign AND e.zone IN {tables.JsonValuesSql("@zones")} AND e.time < @cutoff
              AND e.valid_until > @arrival AND {TicketStore.CanBeIssuedSql}
              AND NOT EXISTS (SELECT 1 FROM tally_entry later
                WHERE later.certificate = e.certificate AND later.zone = e.zone AND later.time > e.time)
            """,
            new
            {
                campaign,
                zones = ColumnTypes.ToJson(rules.Zones.Select(zone => zone.Id)),
                cutoff,
                arrival,
            },
            cancellationToken
        );
        var counting = entries.Where(entry => entry.CountsAt(arrival, rules));
        var ids = counting.Select(entry => entry.Certificate).Distinct().ToList();
        return new TicketSelection(ids.Count) { Ids = ids };
    }

    /// <summary>Returns the condition that the attendee <c>a</c> is selected, and adds its parameters.</summary>
    internal static string CreateCondition(
        Tables tables,
        TicketSelection selection,
        Dictionary<string, object> parameters
    )
    {
        var condition = $"""
            EXISTS (SELECT 1 FROM {TicketsSql}
              WHERE c.certificate = a.certificate AND {TicketStore.CanBeIssuedSql} AND {selection.Condition})
            """;
        if (selection.Ids is { } ids)
        {
            parameters["selected"] = ColumnTypes.ToJson(ids.Select(id => new { Chosen = id }));
            condition += $" AND a.certificate IN (SELECT chosen FROM {tables.JsonRowsSql("@selected", "chosen uuid")})";
        }

        if (selection.Classes is not { } classes)
        {
            return condition;
        }

        parameters["classes"] = ColumnTypes.ToJson(
            classes.Select(tickets => new
            {
                Kind = tickets.Type ?? "",
                Starts = ColumnTypes.ToTicks(tickets.ValidFrom),
                Ends = ColumnTypes.ToTicks(tickets.ValidUntil),
            })
        );
        return $"""
            (coalesce(a.ticket_type, ''), a.valid_from, a.valid_until) IN (
              SELECT kind, starts, ends FROM {tables.JsonRowsSql("@classes", "kind text, starts bigint, ends bigint")})
            AND {condition}
            """;
    }

    private async Task<TicketSelection> SelectAsync(
        string campaign,
        string condition,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var unexpired = $"{IsUnexpiredSql} AND {condition}";
        var count = await tables.FindAsync<long>(
            $"""
            SELECT count(*) FROM {TicketsSql}
            WHERE c.campaign = @campaign AND c.signed_until > @now AND {TicketStore.CanBeIssuedSql} AND {unexpired}
            """,
            new { campaign, now = ColumnTypes.ToTicks(now) },
            cancellationToken
        );
        return new TicketSelection((int)count) { Condition = unexpired };
    }
}
