namespace Actors.Tallying.Attendees;

/// <summary>Reads the rolls of zones, as far as <see cref="AttendanceIndex"/> has caught up.</summary>
public sealed class RollStore(Tables tables, EventSessionStore sessions)
{
    /// <summary>Ticket types need not be declared, so the rules do not limit their number.</summary>
    private const int MaxTypeCounts = 100;

    /// <summary>The fields of one ticket can take over 32 KB, so only this many are in memory at a time.</summary>
    private const int FieldsPageSize = 500;

    /// <summary>Selects the roll that a scanner of the zone shows at this time.</summary>
    public async Task<RollFilter> SelectCurrentAsync(
        string campaign,
        EntryRules rules,
        Zone zone,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var due = rules.Event.HasSessions ? await sessions.ListDueAsync(campaign, now, cancellationToken) : [];
        return new RollFilter(rules, zone, now, due);
    }

    public async Task<RollCounts> CountAsync(string campaign, RollFilter roll, CancellationToken cancellationToken)
    {
        var sql = new RollSql(tables, campaign, roll);
        var types = await tables.ListAsync(
            $"""
            SELECT a.ticket_type, count(*) AS total, count(*) FILTER (WHERE {sql.Attendees.IsInside}) AS present,
              count(*) FILTER (WHERE {sql.Attendees.AwaitsExit}) AS without_exit
            FROM tally_attendee a WHERE {sql.Where} GROUP BY a.ticket_type ORDER BY 2 DESC, 1 NULLS LAST
            """,
            sql.Attendees.Parameters,
            (CountRow row) =>
                new RollTypeCount(
                    row.TicketType,
                    row.Present,
                    row.Total - row.WithoutExit,
                    row.WithoutExit - row.Present
                ),
            cancellationToken
        );
        return new RollCounts(
            types.Sum(type => type.Present),
            types.Sum(type => type.Missing),
            [.. types.Take(MaxTypeCounts)],
            types.Sum(type => type.NotCheckedOut)
        );
    }

    /// <summary>Returns a page of a roll, by surname unless the query has another order.</summary>
    public Task<ListPage<AttendeeLine>> ListAsync(
        string campaign,
        RollFilter roll,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        query = query with { Sort = query.Sort ?? AttendanceStore.SurnameSort };
        var sql = new RollSql(tables, campaign, roll);
        var list = AttendanceStore.CreateListSql(sql.Attendees, query) with
        {
            Where = sql.Where,
            NameSearchSql = "a.search_key",
        };
        return tables.PageAsync<AttendeeLine>(list, query, sql.Attendees.Parameters, cancellationToken);
    }

    /// <summary>Returns the last check-in, in any zone, of those attendees who have one.</summary>
    public async Task<Dictionary<Guid, LastEntry>> FindLastEntriesAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        var entries = await tables.ListAsync<LastEntry>(
            $"""
            SELECT certificate, zone, time FROM (
              SELECT campaign, certificate, zone, time,
                row_number() OVER (PARTITION BY certificate ORDER BY time DESC, event_id) AS recency
              FROM tally_entry WHERE certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
            ) AS entries WHERE recency = 1 AND campaign = @campaign
            """,
            new { campaign, ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            cancellationToken
        );
        return entries.ToDictionary(entry => entry.Certificate);
    }

    /// <summary>Returns a whole roll by surname, or null if it has more lines than the limit.</summary>
    /// <remarks>In the current roll, those who are not checked out come last.</remarks>
    /// <param name="detailKeys">The keys of the metadata or data to include.</param>
    public async Task<IReadOnlyList<PrintedRollLine>?> ReadForPrintingAsync(
        string campaign,
        RollFilter roll,
        IReadOnlyList<string> detailKeys,
        int limit,
        CancellationToken cancellationToken
    )
    {
        // Use a single query. With pages, a check-out in between would drop another name from an evacuation list.
        var sql = new RollSql(tables, campaign, roll);
        var attendees = await tables.ListAsync<AttendeeLine>(
            $"""
            SELECT {AttendanceStore.CreateListSql(sql.Attendees, new ListQuery()).Columns} FROM tally_attendee a
            WHERE {sql.Where} ORDER BY a.surname_key, a.certificate LIMIT {limit + 1}
            """,
            sql.Attendees.Parameters,
            cancellationToken
        );
        if (attendees.Length > limit)
        {
            return null;
        }

        var lines = new List<PrintedRollLine>();
        foreach (var page in attendees.Chunk(FieldsPageSize))
        {
            var rows = await tables.ListAsync<FieldsRow>(
                $"""
                SELECT certificate, data, metadata FROM tally_certificate
                WHERE certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
                """,
                new { ids = ColumnTypes.ToJson(page.Select(attendee => new { wanted = attendee.Id })) },
                cancellationToken
            );
            lines.AddRange(page.Join(rows, attendee => attendee.Id, row => row.Certificate, CreateLine));
        }

        return roll.ChosenPeriod is null ? [.. lines.OrderBy(line => line.State == RollStates.NotCheckedOut)] : lines;

        PrintedRollLine CreateLine(AttendeeLine attendee, FieldsRow row)
        {
            var data = TextPairColumn.Parse(row.Data);
            var metadata = TextPairColumn.Parse(row.Metadata);
            var details = detailKeys
                .Select(key => metadata.Concat(data).FirstOrDefault(pair => pair.Key == key))
                .Select(pair => ColumnText.Truncate(pair?.Value ?? ""));
            return new PrintedRollLine(attendee, TicketHolder.Read(data, metadata).Name, [.. details]);
        }
    }

    private sealed record CountRow(string? TicketType, long Total, long Present, long WithoutExit);

    private sealed record FieldsRow(Guid Certificate, string Data, string Metadata);
}
