namespace Actors.Tallying.Events;

/// <summary>Reads events' sessions, in order of time. Only <see cref="IEventSessionsGrain"/> writes them.</summary>
public sealed class EventSessionStore(Tables tables)
{
    private const string Columns = """
        s.id, s.starts_at, s.ends_at, s.places, s.is_called_off, s.revision, s.series_id, s.original_starts_at,
        s.is_edited
        """;
    private const string Order = "s.starts_at, s.ends_at, s.id";
    private const string TimeColumns = "starts_at bigint, ends_at bigint";
    private const int MaxSimultaneous = 500;

    /// <summary>The lower bound on the start keeps the query from reading past sessions.</summary>
    private const string OverlapsSql =
        "s.campaign = @campaign AND s.starts_at > @earliest AND s.starts_at < @until AND s.ends_at > @from";

    public async Task<EventSession?> FindAsync(string campaign, Guid? id, CancellationToken cancellationToken) =>
        (await FindManyAsync(campaign, [id], cancellationToken)).Values.FirstOrDefault();

    /// <summary>Returns sessions by ID. Nulls are skipped, so tickets without a session cost no query.</summary>
    public async Task<IReadOnlyDictionary<Guid, EventSession>> FindManyAsync(
        string campaign,
        IEnumerable<Guid?> ids,
        CancellationToken cancellationToken
    )
    {
        var items = ids.OfType<Guid>().Distinct().Select(wanted => new { wanted }).ToList();
        if (items.Count == 0)
        {
            return ImmutableDictionary<Guid, EventSession>.Empty;
        }

        var wantedSql = tables.JsonRowsSql("@ids", "wanted uuid");

        // The concatenation makes the query find its rows by ID, not by an index on the campaign.
        var found = await QueryAsync(
            $"s.id IN (SELECT wanted FROM {wantedSql}) AND s.campaign || '' = @campaign",
            new { campaign, ids = ColumnTypes.ToJson(items) },
            items.Count,
            cancellationToken
        );
        return found.ToDictionary(session => session.Id);
    }

    /// <summary>Returns the first sessions that overlap a window, including those that are called off.</summary>
    public ValueTask<ImmutableArray<EventSession>> ListAsync(
        string campaign,
        TimeWindow window,
        int limit,
        CancellationToken cancellationToken
    ) => QueryAsync(OverlapsSql, ToParameters(campaign, window), limit, cancellationToken);

    /// <summary>Returns the first sessions that have neither ended nor been called off.</summary>
    public ValueTask<ImmutableArray<EventSession>> ListNextAsync(
        string campaign,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        QueryAsync(
            $"{OverlapsSql} AND NOT s.is_called_off",
            ToParameters(campaign, new(now, DateTimeOffset.MaxValue)),
            limit,
            cancellationToken
        );

    /// <inheritdoc cref="SessionRules.FindCurrent"/>
    public async Task<EventSession?> FindCurrentAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) => SessionRules.FindCurrent(await ListDueAsync(campaign, now, cancellationToken), now);

    /// <inheritdoc cref="SessionRules.ListDue"/>
    public async Task<List<EventSession>> ListDueAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var soon = new TimeWindow(now, now.AddMinutes(EventSession.MaxMarginMinutes + 1));
        return SessionRules.ListDue(await ListAsync(campaign, soon, MaxSimultaneous, cancellationToken), now);
    }

    /// <summary>Returns the sessions that have started by a time, and whose tickets have not expired then.</summary>
    internal ValueTask<ImmutableArray<EventSession>> ListValidAtAsync(
        string campaign,
        DateTimeOffset time,
        CancellationToken cancellationToken
    ) =>
        ListAsync(
            campaign,
            new(time.AddMinutes(-EventSession.MinMarginMinutes), time),
            MaxSimultaneous,
            cancellationToken
        );

    /// <summary>Returns the time from the first start to the last end, or null if the event has no sessions.</summary>
    public ValueTask<TimeWindow?> FindSpanAsync(string campaign, CancellationToken cancellationToken) =>
        QuerySpanAsync("campaign = @campaign", campaign, cancellationToken);

    /// <summary>Like <see cref="FindSpanAsync"/>, but without the sessions that are called off.</summary>
    public ValueTask<TimeWindow?> FindHeldSpanAsync(string campaign, CancellationToken cancellationToken) =>
        QuerySpanAsync("campaign = @campaign AND NOT is_called_off", campaign, cancellationToken);

    /// <summary>Returns the events in use whose last session that is held ends within a period.</summary>
    public ValueTask<ImmutableArray<(string Campaign, EventDetails Details)>> ListEndingAsync(
        TimeWindow period,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT d.campaign, d.details FROM tally_campaign_details d
            WHERE (SELECT s.ends_at FROM tally_session s WHERE s.campaign = d.campaign AND NOT s.is_called_off
                ORDER BY s.ends_at DESC LIMIT 1) BETWEEN @From AND @Until
              AND NOT EXISTS (SELECT 1 FROM tally_campaign_lifecycle l
                WHERE l.campaign = d.campaign AND (l.is_archived OR l.stage <> {(int)CampaignStage.Open}))
            ORDER BY d.campaign LIMIT 100
            """,
            new { period.From, period.Until },
            (DetailsRow row) => (row.Campaign, EventDetailsColumn.Parse(row.Details)!),
            cancellationToken
        );

    /// <summary>Returns the other times that attendees knew before a session's last move, or null.</summary>
    public ValueTask<TimeWindow?> FindFormerTimesAsync(Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync(
            """
            SELECT former_starts_at AS starts_at, former_ends_at AS ends_at FROM tally_session
            WHERE id = @id AND (former_starts_at <> starts_at OR former_ends_at <> ends_at)
            """,
            new { id },
            (SpanRow row) => (TimeWindow?)new TimeWindow(row.StartsAt, row.EndsAt),
            cancellationToken
        );

    /// <summary>Returns a session, with all those that the same command called off.</summary>
    public ValueTask<ImmutableArray<EventSession>> ListChangedWithAsync(Guid id, CancellationToken cancellationToken) =>
        QueryAsync(
            """
            s.id IN (SELECT own.id FROM tally_session own WHERE own.id = @id
              UNION ALL SELECT other.id FROM tally_session own CROSS JOIN tally_session other
              WHERE own.id = @id AND other.call_off_id = own.call_off_id)
            """,
            new { id },
            EventSession.MaxPerCampaign,
            cancellationToken
        );

    /// <summary>Returns a page of the sessions that overlap a window, including those that are called off.</summary>
    public async Task<ListPage<EventSession>> PageAsync(
        string campaign,
        TimeWindow window,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var page = await tables.PageAsync<SessionRow>(
            new(Columns, "tally_session s", Order) { Where = OverlapsSql, Sorts = { ["start"] = "s.starts_at" } },
            query,
            ToParameters(campaign, window),
            cancellationToken
        );
        return page.Select(row => row.ToSession());
    }

    /// <summary>Returns the first sessions that belong to no series, including those that are called off.</summary>
    public ValueTask<ImmutableArray<EventSession>> ListWithoutSeriesAsync(
        string campaign,
        int limit,
        CancellationToken cancellationToken
    ) => QueryAsync("s.campaign = @campaign AND s.series_id IS NULL", new { campaign }, limit, cancellationToken);

    /// <summary>Returns the sessions of a series that were changed and are not called off.</summary>
    internal ValueTask<ImmutableArray<EventSession>> ListEditedAsync(
        string campaign,
        Guid seriesId,
        CancellationToken cancellationToken
    ) =>
        QueryAsync(
            "s.series_id = @seriesId AND s.is_edited AND s.campaign = @campaign AND NOT s.is_called_off",
            new { campaign, seriesId },
            EventSession.MaxPerCampaign,
            cancellationToken
        );

    /// <summary>Returns the sessions that have exactly these times and are not called off.</summary>
    internal ValueTask<ImmutableArray<EventSession>> ListByTimesAsync(
        string campaign,
        IReadOnlyList<TimeWindow> times,
        CancellationToken cancellationToken
    )
    {
        var rows = times.Select(window => new
        {
            StartsAt = ColumnTypes.ToTicks(window.From),
            EndsAt = ColumnTypes.ToTicks(window.Until),
        });
        return QueryAsync(
            $"""
            s.campaign = @campaign AND NOT s.is_called_off AND (s.starts_at, s.ends_at) IN (
              SELECT item.starts_at, item.ends_at FROM {tables.JsonRowsSql("@rows", TimeColumns)})
            """,
            new { campaign, rows = ColumnTypes.ToJson(rows) },
            times.Count,
            cancellationToken
        );
    }

    internal ValueTask<int> CountAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            "SELECT count(*) FROM tally_session WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    /// <summary>Adds sessions in one transaction, except those whose times are taken.</summary>
    internal async Task AddAsync(
        string campaign,
        IEnumerable<EventSession> sessions,
        CancellationToken cancellationToken
    ) => await tables.WriteAsync([BuildInsert(campaign, sessions)], cancellationToken);

    /// <summary>Like <see cref="AddAsync"/>, and also stores the series, unless it already reaches further.</summary>
    /// <param name="joining">Existing sessions, which join the series if they have none.</param>
    internal async Task AddSeriesAsync(
        string campaign,
        SessionSeries series,
        IEnumerable<EventSession> sessions,
        IEnumerable<Guid> joining,
        CancellationToken cancellationToken
    )
    {
        var save = new SqlStatement(
            $"""
            INSERT INTO tally_series (campaign, id, rule, last_original, places)
            SELECT @campaign, @Id, @rule, @lastOriginal, CAST(@Places AS integer)
            WHERE NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}
            ON CONFLICT (campaign, id) DO UPDATE
            SET rule = excluded.rule, last_original = excluded.last_original, places = excluded.places
            WHERE excluded.last_original > tally_series.last_original
            """,
            new
            {
                campaign,
                series.Id,
                rule = ColumnTypes.ToJson(series.Rule),
                lastOriginal = $"{series.LastOriginal:s}",
                series.Places,
            }
        );
        var join = new SqlStatement(
            $"""
            UPDATE tally_session SET series_id = @Id, original_starts_at = starts_at
            WHERE id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND campaign || '' = @campaign AND series_id IS NULL
            """,
            new
            {
                campaign,
                series.Id,
                ids = ColumnTypes.ToJson(joining.Select(wanted => new { wanted })),
            }
        );
        await tables.WriteAsync([save, BuildInsert(campaign, sessions), join], cancellationToken);
    }

    private static object ToParameters(string campaign, TimeWindow window) =>
        new
        {
            campaign,
            earliest = ColumnTypes.ToTicks(window.From) - (EventSession.MaxDays * TimeSpan.TicksPerDay),
            from = ColumnTypes.ToTicks(window.From),
            until = ColumnTypes.ToTicks(window.Until),
        };

    private SqlStatement BuildInsert(string campaign, IEnumerable<EventSession> sessions)
    {
        const string Added =
            $"id uuid, {TimeColumns}, places integer, is_called_off boolean, "
            + "series_id uuid, original_starts_at bigint, is_edited boolean";
        var rows = sessions.Select(session => new
        {
            session.Id,
            StartsAt = ColumnTypes.ToTicks(session.Start),
            EndsAt = ColumnTypes.ToTicks(session.End),
            session.Places,
            session.IsCalledOff,
            session.SeriesId,
            OriginalStartsAt = ColumnTypes.ToTicks(session.OriginalStart),
            session.IsEdited,
        });
        return new(
            $"""
            INSERT INTO tally_session (campaign, {Tables.GetColumnNames(Added)})
            SELECT @campaign, item.* FROM {tables.JsonRowsSql("@rows", Added)}
            WHERE NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}
            ON CONFLICT DO NOTHING
            """,
            new { campaign, rows = ColumnTypes.ToJson(rows) }
        );
    }

    private ValueTask<ImmutableArray<EventSession>> QueryAsync(
        string condition,
        object parameters,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"SELECT {Columns} FROM tally_session s WHERE {condition} ORDER BY {Order} LIMIT {limit}",
            parameters,
            (SessionRow row) => row.ToSession(),
            cancellationToken
        );

    private ValueTask<TimeWindow?> QuerySpanAsync(
        string condition,
        string campaign,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"""
            SELECT starts_at,
              (SELECT ends_at FROM tally_session WHERE {condition} ORDER BY ends_at DESC LIMIT 1) AS ends_at
            FROM tally_session WHERE {condition} ORDER BY starts_at LIMIT 1
            """,
            new { campaign },
            (SpanRow row) => (TimeWindow?)new TimeWindow(row.StartsAt, row.EndsAt),
            cancellationToken
        );

    private sealed record DetailsRow(string Campaign, string Details);

    private sealed record SpanRow(DateTimeOffset StartsAt, DateTimeOffset EndsAt);

    private sealed record SessionRow(
        Guid Id,
        DateTimeOffset StartsAt,
        DateTimeOffset EndsAt,
        int? Places,
        bool IsCalledOff,
        int Revision,
        Guid? SeriesId,
        DateTimeOffset? OriginalStartsAt,
        bool IsEdited
    )
    {
        public EventSession ToSession() =>
            new(Id, StartsAt, EndsAt, Places, IsCalledOff, Revision, SeriesId, OriginalStartsAt, IsEdited);
    }
}
