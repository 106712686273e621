namespace Actors.Tallying.Attendees;

/// <summary>Reads what the console's home page, list of events and live page show.</summary>
public sealed class CampaignOverviewStore(Tables tables)
{
    /// <summary>The feed looks at this many log rows, so that a long run of revocations cannot slow it down.</summary>
    private const int FeedWindow = 1_000;

    private static readonly string s_isScanSql =
        $"type IN ({(int)TallyEventType.Seen}, {(int)TallyEventType.Exit}, {(int)TallyEventType.Refused})";

    /// <summary>The condition of the index <c>tally_event_refusal</c>.</summary>
    private static readonly string s_isRefusalSql = $"answer >= {(int)ScanAnswer.Revoked}";

    /// <summary>Replacing a ticket also undoes its passages, but they still count as long as their copies do.</summary>
    private static readonly string s_isUndoneSql = $"""
        (e.answer < {(int)ScanAnswer.Revoked} AND NOT {PassageSql.IsNotUndone("e")} AND NOT EXISTS (
          SELECT 1 FROM tally_event moved WHERE moved.certificate = {TicketSql.CurrentOf("e.certificate")}
            AND moved.certificate <> e.certificate AND moved.passage = e.type AND moved.time = e.time
            AND {PassageSql.IsNotUndone("moved")}))
        """;

    /// <summary>Returns all campaigns, including archived ones, newest first.</summary>
    /// <param name="defaultTimeZone">The time zone of a campaign whose entry rules were never saved.</param>
    public ValueTask<ImmutableArray<CampaignSchedule>> ListSchedulesAsync(
        string defaultTimeZone,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT c.slug, c.name, c.created_at, coalesce(l.stage, 0) AS stage,
              coalesce(l.is_archived, FALSE) AS is_archived, d.details,
              (SELECT received_at FROM tally_event e WHERE e.campaign = c.slug AND {s_isScanSql}
                ORDER BY e.id DESC LIMIT 1) AS last_scan_at
            FROM tally_campaign_list c
            LEFT JOIN tally_campaign_lifecycle l ON l.campaign = c.slug
            LEFT JOIN tally_campaign_details d ON d.campaign = c.slug
            ORDER BY c.created_at DESC, c.slug
            """,
            parameters: null,
            (ScheduleRow row) => row.ToSchedule(defaultTimeZone),
            cancellationToken
        );

    /// <summary>Returns whether there is a campaign that is not being deleted.</summary>
    /// <param name="except">The slug of a campaign that does not count, or null.</param>
    public ValueTask<bool> AnyCampaignExistsAsync(string? except, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT 1 FROM tally_campaign_list c
            WHERE c.slug <> @except AND NOT {CampaignLifecycleStore.IsDeletedSql("c.slug")} LIMIT 1
            """,
            new { except = except ?? "" },
            cancellationToken
        );

    /// <summary>Returns the totals, as far as <see cref="AttendanceIndex"/> has caught up.</summary>
    /// <param name="since">Leaves out the tickets of the sessions before this time.</param>
    public async Task<CampaignTotals> GetTotalsAsync(
        string campaign,
        CancellationToken cancellationToken,
        DateTimeOffset? since = null
    )
    {
        var isCounted = since is null
            ? "campaign = @campaign"
            : $"certificate IN ({AttendeeFilterSql.SelectTicketsSince})";
        var rows = await tables.ListAsync<CampaignTotals>(
            $"""
            SELECT count(*) FILTER (WHERE {AttendeeFilterSql.IsExpectedAtEvent}) AS attendees,
              count(first_entry) AS checked_in,
              (SELECT count(*) FROM tally_open_conflict WHERE campaign = @campaign) AS open_conflicts,
              (SELECT count(*) FROM {OutboxSql.WithCertificate}
                WHERE m.campaign = @campaign AND {OutboxSql.IsTicketMail} AND m.state = {(int)OutboxState.Failed}
                  AND {TicketStore.CanBeIssuedSql} AND {OutboxSql.IsCurrentAddress}
                  AND c.signed_until > @since) AS failed_emails
            FROM tally_attendee a WHERE {isCounted}
            """,
            new { campaign, since = since ?? DateTimeOffset.UnixEpoch },
            cancellationToken
        );
        return rows[0];
    }

    /// <summary>Returns the scans that were uploaded last, newest first.</summary>
    /// <remarks>Names are read from the certificates, so an erasure removes them from the feed too.</remarks>
    public async Task<IReadOnlyList<LatestScan>> ListLatestScansAsync(
        string campaign,
        bool refusedOnly,
        int limit,
        CancellationToken cancellationToken
    ) =>
        // A scan with a related event is only a copy, made when a lost certificate was replaced.
        await tables.ListAsync(
            $"""
            SELECT e.event_id, e.certificate, e.answer, e.reader_name, e.time, c.data, c.buyer_name,
              coalesce(c.erased, FALSE) AS erased, {s_isUndoneSql} AS is_undone
            FROM (
              SELECT * FROM (
                SELECT id, event_id, certificate, type, related_event, answer, reader, reader_name, time
                FROM tally_event WHERE campaign = @campaign {(refusedOnly ? "AND " + s_isRefusalSql : "")}
                ORDER BY id DESC LIMIT {FeedWindow}) AS recent
              WHERE {s_isScanSql} AND related_event IS NULL ORDER BY time DESC, id DESC LIMIT @limit) AS e
            LEFT JOIN tally_certificate c ON c.certificate = e.certificate AND c.campaign = @campaign
            ORDER BY e.time DESC, e.id DESC
            """,
            new
            {
                campaign,
                limit,
                staff = Guid.Empty,
            },
            (ScanRow row) => row.ToScan(),
            cancellationToken
        );

    private sealed record ScheduleRow(
        string Slug,
        string Name,
        DateTimeOffset CreatedAt,
        CampaignStage Stage,
        bool IsArchived,
        string? Details,
        DateTimeOffset? LastScanAt
    )
    {
        public CampaignSchedule ToSchedule(string defaultTimeZone)
        {
            var details = EventDetailsColumn.Parse(Details) ?? new EventDetails(defaultTimeZone);
            return new CampaignSchedule(Slug, Name, CreatedAt, Stage, IsArchived, details, LastScanAt);
        }
    }

    private sealed record ScanRow(
        Guid EventId,
        Guid Certificate,
        ScanAnswer Answer,
        string ReaderName,
        DateTimeOffset Time,
        string? Data,
        string? BuyerName,
        bool IsUndone,
        bool Erased
    )
    {
        public LatestScan ToScan()
        {
            // A forged code can contain the UUID of any attendee.
            var name =
                Data is null || Answer == ScanAnswer.Forged
                    ? null
                    : TicketHolder
                        .Read(TextPairColumn.Parse(Data), metadata: [])
                        .GetDisplayName(Certificate, BuyerName);
            return new LatestScan(EventId, Certificate, name, Erased, Answer, ReaderName, Time, IsUndone);
        }
    }
}
