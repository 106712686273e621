namespace Actors.Tallying;

/// <summary>
/// Queries a campaign's attendees. To get up-to-date lists and counts, call
/// <see cref="AttendanceIndex.TryCatchUpAsync"/> first.
/// </summary>
public sealed class AttendanceStore(Tables tables)
{
    /// <summary>A value for the status filter that matches every attendee who has checked in at least once.</summary>
    public const string EverCheckedInFilter = "came";

    private const string ListItemColumns =
        "p.certificate AS uuid, p.name, p.email, p.reference, p.status, p.first_entry, p.gate";
    private const long TicksPerQuarterHour = 15 * TimeSpan.TicksPerMinute;
    private const int MetadataSampleSize = 1_000;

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
        var items = tables.JsonRowsSql("@ids", "wanted uuid");
        var found = await tables.ListAsync(
            $"""
            SELECT certificate, campaign, version, revoked, validity_start, validity_end, data, metadata, qr_text
            FROM tally_certificate
            WHERE certificate IN (
              SELECT coalesce(c.certificate, wanted) FROM {items}
              LEFT JOIN tally_replacement r ON r.certificate = wanted
              LEFT JOIN tally_certificate c ON c.certificate = r.replacement)
            """,
            Ids(certificates),
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );
        found = found.RemoveAll(certificate => certificate.Campaign != campaign);
        var rows = await tables.ListAsync(
            $"""
            SELECT {TallyLog.Columns}, id, holder FROM (
              SELECT wanted AS holder, wanted AS held FROM {items}
              UNION ALL SELECT replacement, certificate FROM tally_replacement
              WHERE replacement IN (SELECT wanted FROM {items})) AS codes
            CROSS JOIN tally_event WHERE certificate = held
            """,
            Ids(found.Select(certificate => certificate.Id)),
            (AttendeeEventRow row) => (row.Holder, Row: row.ToTallyRow()),
            cancellationToken
        );
        var byHolder = rows.OrderBy(row => row.Row.Position).ToLookup(row => row.Holder, row => row.Row);
        return [.. found.Select(certificate => new Attendee(certificate, [.. byHolder[certificate.Id]]))];

        static object Ids(IEnumerable<Guid> ids) =>
            new { ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) };
    }

    /// <summary>
    /// Records that a certificate has been replaced. Call this method before saving the new certificate. Otherwise,
    /// <see cref="AttendanceIndex"/> could list the old and the new certificate as two attendees.
    /// </summary>
    internal async Task SaveReplacementAsync(Guid certificate, Guid replacement, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            UPDATE tally_replacement SET replacement = @replacement WHERE replacement = @certificate;
            INSERT INTO tally_replacement (certificate, replacement) VALUES (@certificate, @replacement)
            ON CONFLICT DO NOTHING
            """,
            new { certificate, replacement },
            cancellationToken
        );

    /// <summary>Returns a page of a campaign's attendees.</summary>
    /// <param name="status">The status to filter by, <see cref="EverCheckedInFilter"/>, or null for all.</param>
    /// <param name="certificate">The certificate to filter by, or null for all.</param>
    public Task<ListPage<AttendeeLine>> ListAsync(
        string campaign,
        ListQuery query,
        string? status,
        Guid? certificate,
        CancellationToken cancellationToken
    )
    {
        // Use coalesce instead of IS NOT NULL, so that the query planner still picks the index tally_person_name. That
        // index contains all the filtered columns.
        var statusFilter = status switch
        {
            null => "",
            EverCheckedInFilter => "AND coalesce(first_entry, 0) <> 0",
            _ => "AND status = @status",
        };
        var certificateFilter = certificate is null
            ? ""
            : "AND certificate = "
                + "coalesce((SELECT replacement FROM tally_replacement r WHERE r.certificate = @id), @id)";
        var list = new ListSql(ListItemColumns, "tally_person p", "name_key, certificate")
        {
            Where = $"campaign = @campaign {statusFilter} {certificateFilter}",
            NameSearchSql = "search_key",
            Sorts =
            {
                ["name"] = "name_key",
                ["status"] = "status",
                ["firstEntry"] = "first_entry",
            },
        };
        return tables.PageAsync<AttendeeLine>(
            list,
            query,
            new
            {
                campaign,
                status,
                id = certificate ?? Guid.Empty,
            },
            cancellationToken
        );
    }

    /// <summary>Returns the attendees who have checked in, with their data and metadata.</summary>
    /// <returns>A snapshot that the caller must dispose.</returns>
    public Task<CheckedInSnapshot> GetCheckedInAsync(string campaign, CancellationToken cancellationToken) =>
        CheckedInSnapshot.CreateAsync(tables, campaign, CheckedInSnapshot.CreateTemporaryFile, cancellationToken);

    public async Task<Attendance> GetAttendanceAsync(string campaign, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<Totals>(
            """
            SELECT count(*) AS people, count(first_entry) AS came, coalesce(max(first_entry), 0) AS last_arrival
            FROM tally_person WHERE campaign = @campaign AND (status <> 'revoked' OR first_entry IS NOT NULL)
            """,
            new { campaign },
            cancellationToken
        );
        var totals = rows.Single();
        var lastQuarterEnd = (totals.LastArrival / TicksPerQuarterHour + 1) * TicksPerQuarterHour;
        var firstEntries = await tables.ListAsync<FirstEntryCount>(
            $"""
            SELECT first_entry / {TicksPerQuarterHour} * {TicksPerQuarterHour} AS start, count(*) AS count
            FROM tally_person WHERE campaign = @campaign AND first_entry >= @since GROUP BY 1 ORDER BY 1
            """,
            new { campaign, since = lastQuarterEnd - TimeSpan.TicksPerDay },
            cancellationToken
        );
        return new Attendance(totals.People, totals.Came, firstEntries);
    }

    /// <summary>Returns a page of a campaign's unresolved conflicts, newest first.</summary>
    public Task<ListPage<OpenConflict>> ListConflictsAsync(
        string campaign,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql(
            """
            c.event_id, c.certificate AS certificate_id, p.name, later.reader_name, later.time,
            earlier.reader_name AS first_reader_name, earlier.time AS first_time
            """,
            """
            tally_conflict c JOIN tally_person p ON p.certificate = c.certificate
            JOIN tally_event later ON later.event_id = c.event_id
            JOIN tally_event earlier ON earlier.event_id = c.first_event
            """,
            "later.time DESC, c.event_id"
        )
        {
            Where = "c.campaign = @campaign",
            NameSearchSql = "p.search_key",
        };
        return tables.PageAsync<OpenConflict>(list, query, new { campaign }, cancellationToken);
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

    private sealed record Totals(long People, long Came, long LastArrival);

    private sealed record AttendeeEventRow : TallyEventRow
    {
        public required Guid Holder { get; init; }
    }
}
