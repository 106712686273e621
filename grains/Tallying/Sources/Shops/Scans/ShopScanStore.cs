namespace Actors.Tallying.Sources;

/// <summary>Stores what a shop knows of each scan. A campaign's rows are written by its shop grain.</summary>
internal sealed class ShopScanStore(Tables tables, AttendanceStore attendance)
{
    private const string ColumnDefinitions =
        "event_id uuid, ticket_id text, certificate uuid, is_exit boolean, time bigint, state smallint, device text, "
        + "undone_at bigint, attempts int, retry_at bigint";

    private static readonly string s_columns = Tables.GetColumnNames(ColumnDefinitions);

    private string WantedSql => tables.JsonRowsSql("@ids", "wanted uuid");

    /// <summary>
    /// Returns an expression for the shop's ID of a certificate, which may be replaced or a replacement. It is NULL for
    /// a ticket from elsewhere. The query needs the parameter <c>@source</c>.
    /// </summary>
    public static string GetTicketIdSql(string certificate) =>
        $"""
            (SELECT t.ticket_id FROM tally_certificate linked CROSS JOIN tally_shop_ticket t
              WHERE {TicketSql.BelongsTo("linked", TicketSql.TicketIdOf(certificate))}
                AND t.certificate = linked.certificate AND t.source = @source
              ORDER BY {TicketSql.Ordinal("linked")} DESC, t.ticket_id LIMIT 1)
            """;

    /// <summary>Loads the histories and records of the certificates from the shop, by its ticket ID.</summary>
    public async Task<Dictionary<string, ShopScanComparison>> CompareAsync(
        ShopLink link,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        var attendees = await attendance.FindAsync(link.Campaign, certificates, cancellationToken);
        var tickets = await tables.ListAsync<TicketRow>(
            $"SELECT wanted AS certificate, {GetTicketIdSql("wanted")} AS ticket_id FROM {WantedSql}",
            new { ids = ToIdsJson(attendees.Select(attendee => attendee.Certificate.Id)), source = link.Source },
            cancellationToken
        );
        var scans = attendees.SelectMany(attendee => attendee.Rows).Where(row => row.Scan.IsPassage);
        var records = await tables.ListAsync<ShopScanRecord>(
            $"""
            SELECT {s_columns} FROM {WantedSql} CROSS JOIN tally_shop_scan
            WHERE campaign = @Campaign AND event_id = wanted AND list = @list
            """,
            new
            {
                ids = ToIdsJson(scans.Select(row => row.Scan.EventId)),
                link.Campaign,
                list = link.GetReaderId(),
            },
            cancellationToken
        );

        var recordsById = records.ToDictionary(record => record.EventId);
        var ticketIds = tickets.ToDictionary(ticket => ticket.Certificate, ticket => ticket.TicketId);
        var comparisons = new Dictionary<string, ShopScanComparison>(StringComparer.Ordinal);
        foreach (var attendee in attendees)
        {
            if (ticketIds[attendee.Certificate.Id] is { } ticketId)
            {
                comparisons[ticketId] = new ShopScanComparison(link, ticketId, attendee, recordsById);
            }
        }

        return comparisons;
    }

    public async Task SaveAsync(ShopLink link, List<ShopScanRecord> records, CancellationToken cancellationToken)
    {
        if (records.Count == 0)
        {
            return;
        }

        var rows = records
            .DistinctBy(record => record.EventId)
            .Select(record => new
            {
                record.EventId,
                record.TicketId,
                record.Certificate,
                record.IsExit,
                Time = ColumnTypes.ToTicks(record.Time),
                record.State,
                record.Device,
                UndoneAt = ColumnTypes.ToTicks(record.UndoneAt),
                record.Attempts,
                RetryAt = ColumnTypes.ToTicks(record.RetryAt),
            });
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_shop_scan (campaign, list, {s_columns})
            SELECT @Campaign, @list, {s_columns} FROM {tables.JsonRowsSql("@rows", ColumnDefinitions)} WHERE TRUE
            ON CONFLICT (campaign, event_id, list) DO UPDATE SET state = excluded.state, device = excluded.device,
              undone_at = excluded.undone_at, attempts = excluded.attempts, retry_at = excluded.retry_at
            """,
            new
            {
                link.Campaign,
                list = link.GetReaderId(),
                rows = ColumnTypes.ToJson(rows),
            },
            cancellationToken
        );
    }

    /// <summary>Returns the scans to send or to annul, oldest first. Those that have failed come last.</summary>
    public ValueTask<ImmutableArray<ShopScanRecord>> ListDueAsync(
        ShopLink link,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ShopScanRecord>(
            $"""
            SELECT {s_columns} FROM tally_shop_scan
            WHERE list = @list AND state <= {(int)ShopScanState.ToAnnul} AND (retry_at IS NULL OR retry_at <= @now)
            ORDER BY attempts, time LIMIT @limit
            """,
            new
            {
                list = link.GetReaderId(),
                now,
                limit,
            },
            cancellationToken
        );

    /// <summary>Deletes the records of the scans that retention has deleted from the log.</summary>
    public async Task DeleteObsoleteAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        const string Obsolete = """
            FROM tally_shop_scan s
            WHERE s.time < @before AND NOT EXISTS (SELECT 1 FROM tally_event e WHERE e.event_id = s.event_id)
            """;
        while (await tables.FindAsync<bool>($"SELECT 1 {Obsolete} LIMIT 1", new { before }, cancellationToken))
        {
            await tables.WriteAsync(
                $"""
                DELETE FROM tally_shop_scan
                WHERE (campaign, event_id) IN (SELECT s.campaign, s.event_id {Obsolete} LIMIT 1000)
                """,
                new { before },
                cancellationToken
            );
        }
    }

    private static string ToIdsJson(IEnumerable<Guid> ids) =>
        ColumnTypes.ToJson(ids.Distinct().Select(wanted => new { wanted }));

    private sealed record TicketRow(Guid Certificate, string? TicketId);
}
