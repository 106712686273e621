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
        var rows = await tables.ListAsync<CountRow>(
            $"""
            SELECT a.ticket_type, {sql.State} AS state, count(*) AS total
            FROM tally_attendee a WHERE {sql.Where} GROUP BY 1, 2 ORDER BY 1 NULLS LAST
            """,
            sql.Attendees.Parameters,
            cancellationToken
        );
        var types = rows.GroupBy(row => row.TicketType)
            .OrderByDescending(type => type.Sum(row => row.Total))
            .Select(type => new RollTypeCount(
                type.Key,
                Sum(type, RollStates.Present),
                Sum(type, RollStates.Missing),
                Sum(type, RollStates.NotCheckedOut),
                Sum(type, RollStates.Away)
            ));
        return new RollCounts(
            Sum(rows, RollStates.Present),
            Sum(rows, RollStates.Missing),
            [.. types.Take(MaxTypeCounts)],
            Sum(rows, RollStates.NotCheckedOut),
            Sum(rows, RollStates.Away)
        );

        static long Sum(IEnumerable<CountRow> counts, string state) =>
            counts.Where(row => row.State == state).Sum(row => row.Total);
    }

    /// <summary>Counts the group that is present now by the zone of the last entry, largest part first.</summary>
    /// <param name="roll">The current roll of any head count.</param>
    public async Task<IReadOnlyList<GroupPart>> CountGroupAsync(
        string campaign,
        RollFilter roll,
        CancellationToken cancellationToken
    )
    {
        var sql = new RollSql(tables, campaign, roll);
        var hasLeft = GroupSql.CreateHasLeftCondition(tables, roll.Rules, sql.Attendees.Parameters);
        return await tables.ListAsync<GroupPart>(
            $"""
            SELECT {GroupSql.LastEntryZone} AS zone, count(*) AS count FROM tally_attendee a
            WHERE {sql.IsCandidate} AND a.inside_until > @now AND NOT {hasLeft} GROUP BY 1 ORDER BY 2 DESC, 1
            """,
            sql.Attendees.Parameters,
            cancellationToken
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
        var list = AttendanceStore.CreateListSql(sql.Attendees, query, sql.State) with
        {
            Where = sql.Where,
            NameSearchSql = "a.search_key",
        };
        list.Sorts[AttendanceStore.SurnameSort] = sql.SurnameOrder;
        if (roll.IsHeadCount)
        {
            list.Sorts["status"] = sql.State;
        }

        return tables.PageAsync<AttendeeLine>(list, query, sql.Attendees.Parameters, cancellationToken);
    }

    /// <summary>Returns the last passage, in any zone, of those attendees who have one.</summary>
    public async Task<Dictionary<Guid, LastSeen>> FindLastSeenAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        var passages = await tables.ListAsync<LastSeen>(
            $"""
            SELECT certificate, zone, time, passage = {PassageSql.Exit} AS is_exit FROM (
              SELECT campaign, certificate, zone, time, passage,
                row_number() OVER (PARTITION BY certificate ORDER BY time DESC, event_id DESC) AS recency
              FROM tally_event e WHERE passage IS NOT NULL AND {PassageSql.IsNotUndone("e")}
                AND certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
            ) AS passages WHERE recency = 1 AND campaign = @campaign
            """,
            new
            {
                campaign,
                staff = Guid.Empty,
                ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })),
            },
            cancellationToken
        );
        return passages.ToDictionary(passage => passage.Certificate);
    }

    /// <summary>Returns a whole roll by surname, or null if it has more lines than the limit.</summary>
    /// <remarks>The current roll ends with those who are not checked out. A head count has its own order.</remarks>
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
        var columns = AttendanceStore.CreateListSql(sql.Attendees, new ListQuery(), sql.State).Columns;
        var attendees = await tables.ListAsync<AttendeeLine>(
            $"""
            SELECT {columns} FROM tally_attendee a
            WHERE {sql.Where} ORDER BY {sql.SurnameOrder}, a.certificate LIMIT {limit + 1}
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
            var lastSeen = roll.IsHeadCount
                ? await FindLastSeenAsync(campaign, page.Select(attendee => attendee.Id), cancellationToken)
                : [];
            lines.AddRange(
                page.Join(rows, attendee => attendee.Id, row => row.Certificate, CreateLine)
                    .Select(line => line with { LastSeen = lastSeen.GetValueOrDefault(line.Attendee.Id) })
            );
        }

        return roll is { ChosenPeriod: null, IsHeadCount: false }
            ? [.. lines.OrderBy(line => line.State == RollStates.NotCheckedOut)]
            : lines;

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

    private sealed record CountRow(string? TicketType, string State, long Total);

    private sealed record FieldsRow(Guid Certificate, string Data, string Metadata);
}
