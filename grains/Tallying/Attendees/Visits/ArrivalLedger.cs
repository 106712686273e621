namespace Actors.Tallying.Attendees;

/// <summary>The statements that turn check-ins and ticks, together called <i>arrivals</i>, into totals.</summary>
/// <remarks>
/// <c>tally_arrival</c> remembers what the totals have counted. A change first brings it into line with
/// <c>tally_entry</c> or <c>tally_tick</c>, and <see cref="Settle"/> then adds the differences. Counting again therefore
/// changes nothing, and an arrival keeps its day and ticket type when the index is rebuilt. The caller must hold
/// <see cref="AdvisoryLock.TallyLists"/>.
/// </remarks>
internal static class ArrivalLedger
{
    /// <summary>The zone of a tick's row.</summary>
    public const string TickZone = "";

    /// <summary>The columns of the rows that <see cref="RecordEntries"/> takes.</summary>
    public const string EntryColumns = "certificate uuid, zone text, time bigint, day integer";

    /// <summary>The concatenation makes a query find the few changed rows, and not all of the campaign's.</summary>
    private const string IsChanged = "former >= 0 AND campaign || '' = @campaign";

    private const string Columns = "ticket_id, zone, time, campaign, day, certificate, ticket_type, amount, former";

    private const string IsLostTick = $"""
        campaign = @campaign AND day >= @first AND day <= @last AND zone = '{TickZone}' AND NOT EXISTS (
          SELECT 1 FROM tally_tick t WHERE t.holder_id = tally_arrival.certificate AND t.day = tally_arrival.day)
        """;

    private const string FinishSql = $"""
        DELETE FROM tally_arrival WHERE {IsChanged} AND amount = 0;
        UPDATE tally_arrival SET former = NULL WHERE {IsChanged}
        """;

    /// <summary>A transfer moves entries to the new holder's certificate, so the log says who made them.</summary>
    private static readonly string s_shownCertificateSql = $"""
        coalesce(CASE WHEN c.holder_id <> c.ticket_id THEN (
          SELECT scan.certificate FROM tally_certificate own CROSS JOIN tally_event scan
          WHERE {TicketSql.BelongsTo("own", "c.ticket_id")} AND scan.certificate = own.certificate
            AND scan.time = item.time AND scan.type = {PassageSql.Entry} AND scan.related_event IS NULL
          LIMIT 1) END, c.certificate)
        """;

    /// <summary>Counts what a batch of the index has changed. Run it after the batch's entries are written.</summary>
    public static async Task<List<SqlStatement>> CountChangesAsync(
        Tables tables,
        Totals totals,
        string campaign,
        List<AttendeeChange> changes,
        CancellationToken cancellationToken
    )
    {
        List<SqlStatement> statements = [];
        var mayHaveLostEntries = changes
            .Where(change => change.Attendee.Rows.Count > 0 || change.UndoneEntries.Count > 0)
            .Select(change => change.Attendee.Certificate.TicketId)
            .ToList();
        if (mayHaveLostEntries.Count > 0)
        {
            statements.Add(Recount(tables.SelectIds(mayHaveLostEntries)));
        }

        var entries = changes
            .SelectMany(
                change => change.Entries,
                (change, entry) => (change.Attendee.Certificate, entry.Zone, entry.Scan.Time, entry.SessionId)
            )
            .DistinctBy(entry => (entry.Certificate.TicketId, entry.Zone, ColumnTypes.ToTicks(entry.Time)))
            .ToList();
        if (entries.Count > 0)
        {
            var times = new TimeWindow(entries.Min(entry => entry.Time), entries.Max(entry => entry.Time));
            var calendar = await VisitCalendar.LoadAsync(tables, totals, campaign, times, cancellationToken);
            var rows = entries.Select(entry => new DatedEntry(
                entry.Certificate.Id,
                entry.Zone,
                ColumnTypes.ToTicks(entry.Time),
                calendar.GetDayOfEntry(entry.Time, entry.Certificate.SessionId, entry.SessionId).DayNumber
            ));
            statements.Add(RecordEntries(tables.JsonRowsSql("@rows", EntryColumns), rows));
        }

        return statements.Count == 0 ? [] : [.. statements, .. Settle(campaign)];
    }

    /// <summary>Records entries of the index. <see cref="Settle"/> must follow.</summary>
    /// <param name="itemsSql">Expands the parameter <c>@rows</c> to the <see cref="EntryColumns"/>.</param>
    /// <param name="entries">At most one for each ticket, zone and time.</param>
    public static SqlStatement RecordEntries(string itemsSql, IEnumerable<DatedEntry> entries) =>
        new(
            $"""
            INSERT INTO tally_arrival ({Columns})
            SELECT {TicketSql.TicketId("c")}, item.zone, item.time, c.campaign, item.day, {s_shownCertificateSql},
              coalesce(c.ticket_type, ''), {CountEntriesSql(TicketSql.TicketId("c"), "item")}, 0
            FROM {itemsSql} CROSS JOIN tally_certificate c WHERE c.certificate = item.certificate
            ON CONFLICT (ticket_id, zone, time) DO UPDATE
            SET former = coalesce(tally_arrival.former, tally_arrival.amount), amount = excluded.amount
            WHERE tally_arrival.amount <> excluded.amount
            """,
            new { rows = ColumnTypes.ToJson(entries) }
        );

    /// <summary>Counts the ticks that were added or removed on some days.</summary>
    public static SqlStatement[] CountTicks(string campaign, DayRange days) =>
        [
            new(
                $"""
                UPDATE tally_arrival SET former = amount, amount = 0 WHERE {IsLostTick};
                INSERT INTO tally_arrival ({Columns})
                SELECT {TicketSql.TicketId("c")}, '{TickZone}', t.day, t.campaign, t.day, t.holder_id,
                  coalesce(c.ticket_type, ''), 1, 0
                FROM tally_tick t CROSS JOIN tally_certificate c
                WHERE t.campaign = @campaign AND t.day >= @first AND t.day <= @last
                  AND c.certificate = {TicketSql.CurrentOf("t.holder_id")}
                ON CONFLICT DO NOTHING
                """,
                new
                {
                    campaign,
                    first = days.From.DayNumber,
                    last = days.To.DayNumber,
                }
            ),
            .. Settle(campaign),
        ];

    /// <summary>Adds the changed rows to the totals.</summary>
    public static SqlStatement[] Settle(string campaign)
    {
        var isCounted = $"{IsChanged} AND amount <> former AND NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}";
        var byZoneAndType = new SqlStatement(
            $"""
            INSERT INTO tally_arrival_total (campaign, day, zone, ticket_type, added, removed)
            SELECT @campaign, day, zone, ticket_type, sum(CASE WHEN amount > former THEN amount - former ELSE 0 END),
              sum(CASE WHEN amount < former THEN former - amount ELSE 0 END)
            FROM tally_arrival WHERE {isCounted} GROUP BY day, zone, ticket_type
            ON CONFLICT (campaign, day, zone, ticket_type) DO UPDATE
            SET added = tally_arrival_total.added + excluded.added,
              removed = tally_arrival_total.removed + excluded.removed
            """,
            new { campaign }
        );

        // A visit begins with the first arrival of a ticket on a day, and ends when the last one is taken back.
        var byCampaign = new SqlStatement(
            $"""
            SELECT '{TallyTotals.CheckIns}' AS measure, day, campaign AS dimension, amount - former AS amount
            FROM tally_arrival WHERE {isCounted} AND zone <> '{TickZone}'
            UNION ALL SELECT '{TallyTotals.Visits}', day, @campaign, difference FROM (
              SELECT day, ticket_id, CASE WHEN max(former) = 0 THEN 1 WHEN max(amount) = 0 THEN -1 ELSE 0 END AS difference
              FROM tally_arrival WHERE {isCounted} GROUP BY day, ticket_id) AS changed
            WHERE NOT EXISTS (SELECT 1 FROM tally_arrival same
              WHERE same.campaign = @campaign AND same.day = changed.day AND same.ticket_id = changed.ticket_id
                AND same.amount > 0 AND same.amount = coalesce(same.former, same.amount))
            """,
            new { campaign }
        );
        return
        [
            byZoneAndType,
            SampleIds.IsSample(campaign) ? SqlStatement.None : Totals.Add(byCampaign),
            new(FinishSql, new { campaign }),
        ];
    }

    /// <summary>Forgets entries, and leaves them in the totals. Run it before retention deletes them.</summary>
    public static SqlStatement KeepEntries(string campaign, SqlStatement eventIds) =>
        new(
            $"""
            UPDATE tally_arrival SET amount = amount - expired.entries, former = amount - expired.entries
            FROM (
              SELECT {TicketSql.TicketId("c")} AS ticket_id, e.zone, e.time, count(*) AS entries
              FROM tally_entry e CROSS JOIN tally_certificate c
              WHERE e.event_id IN @eventIds AND c.certificate = e.certificate GROUP BY 1, 2, 3) AS expired
            WHERE tally_arrival.ticket_id = expired.ticket_id AND tally_arrival.zone = expired.zone
              AND tally_arrival.time = expired.time;
            {FinishSql}
            """,
            new { campaign, eventIds }
        );

    /// <summary>Forgets ticks, and leaves them in the totals. Run it after retention has deleted them.</summary>
    public static SqlStatement KeepTicks(string campaign, DayRange days) =>
        new(
            $"DELETE FROM tally_arrival WHERE {IsLostTick}",
            new
            {
                campaign,
                first = days.From.DayNumber,
                last = days.To.DayNumber,
            }
        );

    private static SqlStatement Recount(SqlStatement ticketIds)
    {
        var entries = CountEntriesSql("tally_arrival.ticket_id", "tally_arrival");
        return new(
            $"""
            UPDATE tally_arrival SET former = amount, amount = {entries}
            WHERE ticket_id IN @ticketIds AND zone <> '{TickZone}' AND amount <> {entries}
            """,
            new { ticketIds }
        );
    }

    /// <summary>Returns the number of a ticket's entries with the zone and time of a row.</summary>
    /// <remarks>An entry needs its scan, because a batch can bring back one that retention has deleted meanwhile.</remarks>
    private static string CountEntriesSql(string ticketId, string row) =>
        $"""
            (SELECT count(*) FROM tally_certificate own CROSS JOIN tally_entry e CROSS JOIN tally_event scan
              WHERE {TicketSql.BelongsTo("own", ticketId)} AND e.certificate = own.certificate
                AND e.time = {row}.time AND e.zone = {row}.zone AND scan.event_id = e.event_id)
            """;
}

/// <param name="Time">The time in ticks, as it is stored.</param>
/// <param name="Day">The number of the day for which the entry counts, unless it was counted before.</param>
internal sealed record DatedEntry(Guid Certificate, string Zone, long Time, int Day);
