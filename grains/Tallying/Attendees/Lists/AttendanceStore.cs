using Actors.Privacy;

namespace Actors.Tallying.Attendees;

/// <summary>
/// Queries a campaign's attendees. To get up-to-date lists and counts, call
/// <see cref="AttendanceIndex.TryCatchUpAsync"/> first.
/// </summary>
public sealed class AttendanceStore(Tables tables, WithheldRecords withheld)
{
    /// <summary>The value of <see cref="ListQuery.Sort"/> that sorts by surname, and then by given name.</summary>
    public const string SurnameSort = "surname";

    /// <summary>
    /// How far a ticket's session is from now. Doors and the desk get one short page of results, in which a regular's
    /// other dates must not hide today's ticket.
    /// </summary>
    private const string SessionDistanceSql = """
        CASE WHEN a.session_id IS NULL THEN 0
          WHEN a.valid_until < @now THEN @now - a.valid_until
          WHEN a.valid_from > @now THEN a.valid_from - @now ELSE 0 END
        """;

    private const long TicksPerQuarterHour = 15 * TimeSpan.TicksPerMinute;
    private const int QuarterHoursPerDay = 96;
    private const int MetadataSampleSize = 1_000;

    private string WantedIdsSql => tables.JsonRowsSql("@ids", "wanted uuid");

    private string FindTextFunction => tables.IsPostgres ? "strpos" : "instr";

    /// <summary>Rules out most attendees by an indexed column, so that their rows are not read.</summary>
    private string MayHaveContactSql => $"{FindTextFunction}(a.search_key, @contactPart) > 0";

    /// <summary>
    /// Returns the attendees who hold the given certificates. A replaced certificate finds the holder of its
    /// replacement. The result is always up to date, because it is read directly from the certificates and the scan
    /// log.
    /// </summary>
    public async Task<List<Attendee>> FindAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        // The replacement is found by subqueries. With joins, a plan that PostgreSQL made while the table was nearly
        // empty took cubic time after an import.
        var found = await tables.ListAsync(
            $"""
            SELECT {CertificateRow.Columns} FROM (
              SELECT DISTINCT {TicketSql.CurrentOf("wanted")} AS held FROM {WantedIdsSql}) AS codes
            CROSS JOIN tally_certificate WHERE certificate = held
            """,
            ToIdsParameter(certificates),
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );
        found = found.RemoveAll(certificate => certificate.Campaign != campaign);
        var rows = await ReadRowsAsync(found.Select(certificate => certificate.Id), cancellationToken);
        return [.. found.Select(certificate => new Attendee(certificate, [.. rows[certificate.Id]]))];
    }

    /// <summary>Returns the log rows of certificates and of all that they replaced, in log order.</summary>
    internal async Task<ILookup<Guid, TallyRow>> ReadRowsAsync(
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync(
            $"""
            SELECT {TallyLog.Columns}, id, holder FROM (
              SELECT wanted AS holder, wanted AS held FROM {WantedIdsSql}
              UNION ALL SELECT c.certificate, earlier.certificate
              FROM tally_certificate c CROSS JOIN tally_certificate earlier
              WHERE c.certificate IN (SELECT wanted FROM {WantedIdsSql})
                AND {TicketSql.Precedes("earlier", "c")}) AS codes
            CROSS JOIN tally_event WHERE certificate = held
            """,
            ToIdsParameter(certificates),
            (AttendeeEventRow row) => (row.Holder, Row: row.ToTallyRow()),
            cancellationToken
        );
        return rows.OrderBy(row => row.Row.Position).ToLookup(row => row.Holder, row => row.Row);
    }

    /// <summary>Returns those of a ticket's earlier certificates that a transfer revoked.</summary>
    public ValueTask<ImmutableArray<Guid>> ListTransferredAsync(Guid current, CancellationToken cancellationToken) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT earlier.certificate FROM tally_certificate c CROSS JOIN tally_certificate earlier
            WHERE c.certificate = @current AND {TicketSql.Precedes("earlier", "c")}
              AND NOT {TicketSql.IsReplacedForHolder("earlier")}
            """,
            new { current },
            cancellationToken
        );

    /// <summary>
    /// Returns the current certificates of the attendees who have a whole email address, ticket number, booking
    /// reference or buyer's address. Leading zeros of a ticket number are ignored, because spreadsheets drop them.
    /// </summary>
    public ValueTask<ImmutableArray<Guid>> FindByEmailOrReferenceAsync(
        string campaign,
        string text,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT certificate FROM tally_attendee a
            WHERE campaign = @campaign AND {MayHaveContactSql}
              AND (lower(email) = lower(@contact) OR {BookingStore.HasContactSql}
              OR (reference <> '' AND lower(ltrim(reference, '0')) = lower(ltrim(@contact, '0'))))
            ORDER BY {SessionDistanceSql}, name_key, certificate LIMIT @limit
            """,
            new
            {
                campaign,
                contact = text,
                contactKey = NameKey.From(text),
                contactPart = NameKey.From(text.TrimStart('0')),
                now = ColumnTypes.ToTicks(now),
                limit,
            },
            cancellationToken
        );

    /// <summary>Returns a page of a campaign's attendees.</summary>
    /// <param name="certificate">The certificate to filter by, or null for all.</param>
    public async Task<ListPage<AttendeeLine>> ListAsync(
        string campaign,
        ListQuery query,
        AttendeeFilter filter,
        Guid? certificate,
        CancellationToken cancellationToken
    )
    {
        var sql = await AttendeeFilterSql.CreateAsync(tables, campaign, filter, cancellationToken);
        var where = sql.Where;
        if (certificate is { } id)
        {
            sql.Parameters["id"] = id;
            where += " AND a.certificate = @id";
        }

        if (filter.EmailOrReference is { } contact)
        {
            sql.Parameters["contact"] = contact;
            sql.Parameters["contactKey"] = NameKey.From(contact);
            sql.Parameters["contactPart"] = sql.Parameters["contactKey"];
            where += $" AND {MayHaveContactSql}";
            where += $" AND (lower(@contact) IN (lower(a.email), lower(a.reference)) OR {BookingStore.HasContactSql})";
        }

        if (filter.WholeName is { } wholeName)
        {
            // Unlike the name's key, the key for sorting has a space between the surname and the given name.
            sql.Parameters["wholeName"] = $" {NameKey.From(wholeName)} ";
            where += $" AND {FindTextFunction}(' ' || a.surname_key || ' ', @wholeName) > 0";
        }

        var list = CreateListSql(sql, query) with { Where = where, NameSearchSql = "a.search_key" };
        var isLookup = filter is not { SearchedFields: null, EmailOrReference: null, WholeName: null };
        if (filter.Rules.Event.HasSessions && isLookup)
        {
            list = list with { Order = $"{SessionDistanceSql}, {list.Order}" };
        }

        if (filter.SearchedFields is { } visible)
        {
            var search = new NameQuery(query.Search);
            var others = await new VisibleFieldSearch(tables).FindAsync(campaign, search, visible, cancellationToken);
            sql.Parameters["ids"] = ColumnTypes.ToJson(others.Select(wanted => new { wanted }));
            foreach (var (name, value) in search.Parameters)
            {
                sql.Parameters[name] = value;
            }

            // These callers get only one short page, so the names that are spelt as typed come first.
            var hasName = search.ToSql(tables, "a.name_key");
            query = query with { Search = null };

            // Every match has the words in its search key, which the database tests without reading the row.
            where += $" AND {search.ToSql(tables, "a.search_key")}";
            list = list with
            {
                Where = $"{where} AND ({hasName} OR a.certificate IN (SELECT wanted FROM {WantedIdsSql}))",
                Order = $"{search.ToLiteralSql("a.name_key")} DESC, {hasName} DESC, {list.Order}",
            };
        }

        return await tables.PageAsync<AttendeeLine>(list, query, sql.Parameters, cancellationToken);
    }

    /// <param name="rollState">The expression for <see cref="AttendeeLine.RollState"/>.</param>
    internal static ListSql CreateListSql(AttendeeFilterSql sql, ListQuery query, string rollState = "NULL")
    {
        var columns = $"""
            a.certificate AS id, a.name, a.email, a.reference, {sql.Status} AS status,
            {sql.FirstEntry} AS first_entry, {sql.Gate} AS gate, a.ticket_type AS type, a.blocked,
            {TicketOriginStore.WalkInReaderNameSql} AS walk_in_reader_name,
            EXISTS (SELECT 1 FROM tally_certificate c WHERE c.certificate = a.certificate AND c.erased) AS erased,
            a.revoked, {sql.SessionId} AS session_id, {sql.Presence} AS presence, {rollState} AS roll_state,
            NULL AS last_day, CAST(NULL AS integer) AS entries_left
            """;

        // The order by surname must match its index, which has no name_key.
        var order = query.Sort == SurnameSort ? "a.certificate" : "a.name_key, a.certificate";
        return new ListSql(columns, "tally_attendee a", order)
        {
            Key = "a.certificate",
            Sorts =
            {
                ["name"] = "a.name_key",
                ["status"] = sql.Status,
                ["firstEntry"] = sql.FirstEntry,
                ["type"] = "a.ticket_type",
                [SurnameSort] = "a.surname_key",
            },
        };
    }

    /// <summary>Adds the last days and the balances of the passes to a page of attendees.</summary>
    public async Task<ListPage<AttendeeLine>> AddPassesAsync(
        ListPage<AttendeeLine> page,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var standings = await new PassStandingReader(tables, rules).ReadAsync(
            page.Items.Select(line => (line.Id, line.Type)),
            cancellationToken
        );
        return page.Select(line =>
            standings.TryGetValue(line.Id, out var pass)
                ? line with
                {
                    LastDay = pass.LastDay,
                    EntriesLeft = pass.EntriesLeft,
                }
                : line
        );
    }

    /// <summary>Adds the details that the attendee index does not have to a page of attendees.</summary>
    public async Task<ListPage<AttendeeListItem>> AddDetailsAsync(
        ListPage<AttendeeLine> page,
        CancellationToken cancellationToken
    )
    {
        var shown = page.Items.Select(line => line.Id).Where(id => !withheld.Contains(ErasureKeys.AttendeeKind, id));
        var details = await ReadDetailsAsync(shown, cancellationToken);
        var detailsByCertificate = details.ToDictionary(row => row.Certificate);
        return page.Select(line =>
            detailsByCertificate.TryGetValue(line.Id, out var found)
                ? new AttendeeListItem(
                    line,
                    FindCompany(found),
                    found.IsEmailUndelivered,
                    found.ValidityEnd,
                    found.IsSelfCancelled
                )
                : new AttendeeListItem(line, Company: null, IsEmailUndelivered: false)
        );
    }

    /// <summary>Returns whether the last ticket email to an attendee's current address failed.</summary>
    public async Task<bool> IsEmailUndeliveredAsync(Guid certificate, CancellationToken cancellationToken) =>
        await ReadDetailsAsync([certificate], cancellationToken) is [{ IsEmailUndelivered: true }];

    /// <summary>Returns whether more attendees than this are listed, without counting all of them.</summary>
    public async Task<bool> HasMoreThanAsync(string campaign, int count, CancellationToken cancellationToken) =>
        await tables.FindAsync<int>(
            "SELECT 1 FROM tally_attendee WHERE campaign = @campaign LIMIT 1 OFFSET @count",
            new { campaign, count },
            cancellationToken
        ) == 1;

    /// <summary>Counts the attendees by status, in one pass. The filter's own status is ignored.</summary>
    public async Task<AttendeeStatusCounts> CountByStatusAsync(
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    )
    {
        // The LIMIT keeps the subquery from being merged, which would evaluate its conditions several times.
        var sql = await AttendeeFilterSql.CreateAsync(
            tables,
            campaign,
            filter with
            {
                Status = AttendeeStatuses.All,
            },
            cancellationToken
        );
        var rows = await tables.ListAsync<AttendeeStatusCounts>(
            $"""
            SELECT count(*) AS total, count(*) FILTER (WHERE has_entered) AS came,
              count(*) FILTER (WHERE is_inside) AS inside,
              count(*) FILTER (WHERE presence = '{PresenceStates.CheckedOut}' AND NOT is_revoked) AS checked_out,
              count(*) FILTER (WHERE is_awaited AND NOT (has_entered OR is_inside OR is_revoked OR is_blocked)) AS expected,
              count(*) FILTER (WHERE is_blocked AND NOT (has_entered OR is_inside OR is_revoked)) AS blocked,
              count(*) FILTER (WHERE is_revoked) AS revoked,
              count(*) FILTER (WHERE presence = '{PresenceStates.NotCheckedOut}') AS not_checked_out,
              count(*) FILTER (WHERE presence = '{PresenceStates.NoExitRecorded}' AND NOT is_revoked) AS no_exit_recorded
            FROM (
              SELECT a.revoked AS is_revoked, a.blocked AS is_blocked, {sql.HasEntered} AS has_entered,
                CASE WHEN {sql.HasEntered} THEN FALSE ELSE {sql.IsAwaited} END AS is_awaited,
                {sql.IsInside} AS is_inside, {sql.Presence} AS presence
              FROM tally_attendee a WHERE {sql.Where} LIMIT {int.MaxValue}) AS attendees
            """,
            sql.Parameters,
            cancellationToken
        );
        return rows.Single();
    }

    /// <summary>Returns the name of the reader that added a walk-in, or null for any other certificate.</summary>
    public ValueTask<string?> FindWalkInReaderNameAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync<string>(
            $"""
            SELECT {TicketOriginStore.WalkInReaderNameSql} AS name FROM tally_certificate a
            WHERE a.certificate = @certificate AND a.campaign = @campaign
            """,
            new { campaign, certificate },
            cancellationToken
        );

    /// <summary>Returns the attendees who match a filter, with their data and metadata.</summary>
    /// <returns>A snapshot that the caller must dispose.</returns>
    public Task<AttendeeSnapshot> TakeSnapshotAsync(
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    ) =>
        AttendeeSnapshot.CreateAsync(
            tables,
            withheld,
            campaign,
            filter,
            AttendeeSnapshot.CreateTemporaryFile,
            cancellationToken
        );

    /// <summary>
    /// Returns the totals and the arrivals. Use <see cref="GetBreakdownAsync"/> to add the breakdown.
    /// </summary>
    public async Task<Attendance> GetAttendanceAsync(
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    )
    {
        var sql = await AttendeeFilterSql.CreateAsync(tables, campaign, filter, cancellationToken);
        var rows = await tables.ListAsync<Totals>(sql.SelectCounts(byType: false), sql.Parameters, cancellationToken);
        var totals = rows.Single();
        var newestFirst = await tables.ListAsync<FirstEntryCount>(
            $"""
            SELECT arrival / {TicksPerQuarterHour} * {TicksPerQuarterHour} AS start, count(*) AS count
            FROM ({sql.SelectArrivals}) AS arrivals GROUP BY 1 ORDER BY 1 DESC LIMIT {QuarterHoursPerDay}
            """,
            sql.Parameters,
            cancellationToken
        );
        var lastDay = newestFirst.Where(quarter => newestFirst[0].Start - quarter.Start < TimeSpan.FromDays(1));
        return new Attendance(totals.Expected, totals.Came, [.. lastDay.Reverse()], totals.NoShows, Breakdown: []);
    }

    /// <summary>Returns the attendance by zone, day and ticket type. The filter's status is ignored.</summary>
    public Task<IReadOnlyList<AttendanceCount>> GetBreakdownAsync(
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    ) => new AttendanceBreakdown(tables, campaign, filter).ReadAsync(cancellationToken);

    /// <summary>Returns a page of a campaign's unresolved conflicts, newest first.</summary>
    public async Task<ListPage<OpenConflict>> ListConflictsAsync(
        string campaign,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql(
            """
            c.event_id, c.certificate AS certificate_id, a.name, later.reader_name, later.time, c.first_reader_name,
            c.first_time, c.reason, c.zone
            """,
            """
            tally_open_conflict c JOIN tally_attendee a ON a.certificate = c.certificate
            JOIN tally_event later ON later.event_id = c.event_id
            """,
            "later.time DESC, c.event_id"
        )
        {
            Where = "c.campaign = @campaign",
            NameSearchSql = "a.search_key",
        };
        var page = await tables.PageAsync<OpenConflict>(list, query, new { campaign }, cancellationToken);
        var duplicates = page.Items.Where(item => item.Reason == ScanAnswer.Duplicate).Select(item => item.EventId);
        var earlierEntries = await new EarlierEntryReader(tables).ReadAsync(duplicates, cancellationToken);
        var names = await new ScannedHolderReader(tables, this).ReadNamesAsync(page.Items, cancellationToken);
        return page.Select(WithCurrentEarlierEntry)
            .Select(conflict => conflict with { Name = names.GetValueOrDefault(conflict.EventId, conflict.Name) });

        OpenConflict WithCurrentEarlierEntry(OpenConflict conflict) =>
            earlierEntries.GetValueOrDefault(conflict.EventId) is { } earlier
                ? conflict with
                {
                    FirstReaderName = earlier.ReaderName,
                    FirstTime = earlier.Time,
                }
                : conflict;
    }

    /// <summary>Returns the distinct metadata keys of the 1,000 most recently changed certificates.</summary>
    public async Task<IEnumerable<string>> ListMetadataNamesAsync(string campaign, CancellationToken cancellationToken)
    {
        var keysPerCertificate = await tables.ListAsync(
            $"SELECT metadata FROM tally_certificate WHERE campaign = @campaign ORDER BY change DESC LIMIT {MetadataSampleSize}",
            new { campaign },
            (string metadata) => ColumnTypes.FromJson<List<TextPair>>(metadata).ConvertAll(pair => pair.Key),
            cancellationToken
        );
        return keysPerCertificate.SelectMany(keys => keys).Distinct();
    }

    private static object ToIdsParameter(IEnumerable<Guid> ids) =>
        new { ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) };

    private static string? FindCompany(DetailsRow row)
    {
        var holder = TicketHolder.Read(TextPairColumn.Parse(row.Data), TextPairColumn.Parse(row.Metadata));
        return holder.Company.Length > 0 ? holder.Company : null;
    }

    private ValueTask<ImmutableArray<DetailsRow>> ReadDetailsAsync(
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<DetailsRow>(
            $"""
            SELECT c.certificate, c.metadata, c.data, c.validity_end, EXISTS (
              SELECT 1 FROM tally_outbox m
              WHERE {OutboxSql.IsOwnTicketMail} AND m.state = {(int)OutboxState.Failed} AND NOT c.revoked
                AND {OutboxSql.IsCurrentAddress}) AS is_email_undelivered,
              c.is_self_cancelled
            FROM tally_certificate c WHERE c.certificate IN (SELECT wanted FROM {WantedIdsSql})
            """,
            ToIdsParameter(certificates),
            cancellationToken
        );

    private sealed record DetailsRow(
        Guid Certificate,
        string Data,
        string Metadata,
        DateTimeOffset? ValidityEnd,
        bool IsEmailUndelivered,
        bool IsSelfCancelled
    );

    private sealed record Totals(long Expected, long Came, long NoShows);

    private sealed record AttendeeEventRow : TallyEventRow
    {
        public required Guid Holder { get; init; }
    }
}
