namespace Actors.Tallying.Sources;

/// <summary>Reads what an action on many tickets must know, without activating their grains.</summary>
public sealed class TicketUsageStore(Tables tables)
{
    private string WantedSql => tables.JsonRowsSql("@ids", "wanted uuid");

    /// <summary>Returns those of the certificates that exist in the campaign, by UUID.</summary>
    public async Task<Dictionary<Guid, TicketUsage>> ReadAsync(
        string campaign,
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<UsageRow>(
            $"""
            SELECT {CertificateRow.Columns}, import_baseline, before_import,
              (SELECT count(*) FROM tally_event e WHERE e.certificate = wanted AND e.passage IS NOT NULL)
                + (SELECT count(*) FROM tally_tick t WHERE t.holder_id = {TicketSql.HolderId("tally_certificate")})
                AS passages,
              (SELECT m.mail FROM tally_outbox m WHERE m.certificate = wanted AND {OutboxSql.IsTicketMail}
                AND (m.state IN ({(int)OutboxState.Requested}, {(int)OutboxState.Queued}, {(int)OutboxState.Sent})
                  OR m.sent_times IS NOT NULL)) AS mail_id,
              EXISTS (SELECT 1 FROM tally_outbox m WHERE m.certificate = wanted AND {OutboxSql.IsTicketMail}
                AND (m.state = {(int)OutboxState.Sent} OR m.sent_times IS NOT NULL)) AS was_sent,
              {TicketSql.IsReplaced("tally_certificate")} AS is_replaced,
              EXISTS (SELECT 1 FROM tally_shop_ticket t WHERE t.certificate = wanted
                AND t.source = (SELECT s.source FROM tally_shop s WHERE s.campaign = t.campaign)) AS follows_shop
            FROM {WantedSql} CROSS JOIN tally_certificate WHERE certificate = wanted
            """,
            ToParameters(ids),
            cancellationToken
        );
        return rows.Where(row => row.Campaign == campaign).ToDictionary(row => row.Certificate, row => row.ToUsage());
    }

    /// <summary>Returns the attendees who match a search and a filter, as the attendee list would.</summary>
    /// <remarks>A session selects only its own tickets, so that withdrawing them does not end a whole term's.</remarks>
    public async ValueTask<ImmutableArray<Guid>> ListMatchingAsync(
        string campaign,
        string? search,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    )
    {
        var sql = await AttendeeFilterSql.CreateAsync(tables, campaign, filter, cancellationToken);
        var list = new ListSql("a.certificate", "tally_attendee a", "a.certificate")
        {
            Where = filter.SessionId is null ? sql.Where : $"{sql.Where} AND a.session_id = @sessionId",
            NameSearchSql = "a.search_key",
        };
        return await tables.SearchAsync<Guid>(list, search, sql.Parameters, cancellationToken);
    }

    /// <summary>
    /// Returns when those of the certificates that exist last changed, and whether they were replaced.
    /// </summary>
    public ValueTask<ImmutableArray<SelectedTicket>> ListSelectedAsync(
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<SelectedTicket>(
            $"""
            SELECT c.certificate, c.change, {TicketSql.IsReplaced("c")} AS is_replaced
            FROM {WantedSql} CROSS JOIN tally_certificate c WHERE c.certificate = wanted
            """,
            ToParameters(ids),
            cancellationToken
        );

    /// <summary>Returns the lost and transferred certificates that the given ones have replaced.</summary>
    public ValueTask<ImmutableArray<Guid>> ListReplacedAsync(
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT earlier.certificate FROM {WantedSql} CROSS JOIN tally_certificate c CROSS JOIN tally_certificate earlier
            WHERE c.certificate = wanted AND {TicketSql.Precedes("earlier", "c")}
            """,
            ToParameters(ids),
            cancellationToken
        );

    /// <summary>Returns the certificates that came after the given ones in their tickets.</summary>
    internal ValueTask<ImmutableArray<Guid>> ListSuccessorsAsync(
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT later.certificate FROM {WantedSql} CROSS JOIN tally_certificate c CROSS JOIN tally_certificate later
            WHERE c.certificate = wanted AND later.ticket_id = {TicketSql.TicketId("c")}
              AND later.ordinal > {TicketSql.Ordinal("c")}
            """,
            ToParameters(ids),
            cancellationToken
        );

    /// <summary>Returns those of the certificates that have a ticket email or a message, in any state.</summary>
    public ValueTask<ImmutableArray<Guid>> ListWithMailAsync(
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"SELECT DISTINCT certificate FROM {WantedSql} CROSS JOIN tally_outbox WHERE certificate = wanted",
            ToParameters(ids),
            cancellationToken
        );

    private static object ToParameters(IEnumerable<Guid> ids) =>
        new { ids = ColumnTypes.ToJson(ids.Distinct().Select(wanted => new { wanted })) };

    private sealed record UsageRow : CertificateRow
    {
        public required int Passages { get; init; }

        public required string? MailId { get; init; }

        public required bool WasSent { get; init; }

        public required bool FollowsShop { get; init; }

        public required bool IsReplaced { get; init; }

        public required string? ImportBaseline { get; init; }

        public required string? BeforeImport { get; init; }

        public TicketUsage ToUsage() =>
            new(
                ToCertificate(),
                Passages,
                MailId,
                IsReplaced,
                ImportBaseline,
                ColumnTypes.FromJsonOrNull<TicketBeforeImport>(BeforeImport),
                FollowsShop,
                WasSent
            );
    }
}

/// <summary>A certificate that a bulk action is about to include.</summary>
/// <param name="Change">The position of its last change.</param>
public sealed record SelectedTicket(Guid Certificate, long Change, bool IsReplaced);
