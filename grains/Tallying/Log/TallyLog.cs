using System.Runtime.CompilerServices;

namespace Actors.Tallying;

/// <inheritdoc cref="ITallyLog"/>
internal sealed class TallyLog : ITallyLog, IDisposable
{
    private const int MaxPageSize = 1_000;
    private const int RowsPerCommit = 1_000;
    private const int DeleteBatchSize = 1_000;

    private const string RowColumnDefinitions =
        "certificate uuid, number int, event_id uuid, campaign text, type int, related_event uuid, reader uuid, "
        + "reader_name text, gate text, offline boolean, reader_time bigint, clock_offset bigint, not_before bigint, "
        + "received_at bigint, time bigint, outcome int, first text, displaced text, visit text, "
        + "zone text, answer int, terms text, waived text, state text, counts text, conflicts text";

    private const string ColumnDefinitions = RowColumnDefinitions + ", passage int";

    private static readonly TimeSpan s_maxTailStaleness = TimeSpan.FromMilliseconds(10);
    public static readonly string Columns = Tables.GetColumnNames(RowColumnDefinitions);

    /// <summary>The JSON of the states that grains have cached. A refusal stores the same state again.</summary>
    private static readonly ConditionalWeakTable<AdmissionState, StateJson> s_stateJson = [];

    private readonly Tables _tables;
    private readonly TimeProvider _time;
    private readonly LogTail _tail = new();
    private readonly Batcher<(TallyRow Row, object?[] Values), long?> _appendBatcher;
    private long _tailCheckedAt;
    private volatile bool _isTailCurrent;

    public TallyLog(Tables tables, TimeProvider time)
    {
        _tables = tables;
        _time = time;
        _appendBatcher = new(WriteAsync, RowsPerCommit);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Rows are written in batches by a single writer, which is the bottleneck. To spare it work, the row is serialized
    /// here, before it is queued.
    /// </remarks>
    public Task<long?> AppendAsync(TallyRow row) => _appendBatcher.AddAsync((row, ToColumnValues(row)));

    public async Task<TallyRow?> FindAsync(Guid eventId) =>
        await _tables.FindAsync(
            $"SELECT {Columns}, id FROM tally_event WHERE event_id = @eventId",
            new { eventId },
            (TallyEventRow row) => row.ToTallyRow(),
            CancellationToken.None
        );

    public async Task SaveLastSyncAsync(Guid reader, DateTimeOffset at) =>
        await _tables.WriteAsync(
            """
            INSERT INTO tally_reader (reader, synced_at) VALUES (@reader, @at)
            ON CONFLICT (reader) DO UPDATE SET synced_at = excluded.synced_at
            WHERE tally_reader.synced_at < excluded.synced_at
            """,
            new { reader, at },
            CancellationToken.None
        );

    public async Task<DateTimeOffset?> FindLastSyncAsync(Guid reader) =>
        await _tables.FindAsync<DateTimeOffset?>(
            "SELECT synced_at FROM tally_reader WHERE reader = @reader",
            new { reader },
            CancellationToken.None
        );

    public async Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        limit = Math.Min(limit, MaxPageSize);
        if (await IsTailCurrentAsync(cancellationToken) && _tail.Read(campaign, after, limit) is { } page)
        {
            return page;
        }

        var rows = await _tables.ListAsync(
            $"""
            SELECT {Columns}, id FROM tally_event
            WHERE campaign = @campaign AND id > @after ORDER BY id LIMIT @limit
            """,
            new
            {
                campaign,
                after,
                limit = limit + 1,
            },
            (TallyEventRow row) => row.ToTallyRow(),
            cancellationToken
        );
        var more = rows.Length > limit;
        rows = more ? rows[..limit] : rows;
        return new EventPage(
            rows is [.., var last] ? last.Position : after,
            more,
            [.. rows.SelectMany(row => row.ToEvents())]
        );
    }

    public async Task<long?> FindFirstStatePositionAsync(string campaign, long upTo) =>
        await _tables.FindAsync<long?>(
            """
            SELECT id FROM tally_event
            WHERE campaign = @campaign AND id <= @upTo AND state IS NOT NULL ORDER BY id LIMIT 1
            """,
            new { campaign, upTo },
            CancellationToken.None
        );

    public async Task<long> FindCursorBeforeNewestAsync(string campaign, long after, int newest) =>
        await _tables.FindAsync<long?>(
            """
            SELECT id FROM tally_event
            WHERE campaign = @campaign AND id > @after ORDER BY id DESC LIMIT 1 OFFSET @newest
            """,
            new
            {
                campaign,
                after,
                newest,
            },
            CancellationToken.None
        ) ?? after;

    public async Task<long> GetLastPositionAsync(CancellationToken cancellationToken) =>
        !_tables.IsPostgres && _tail.IsInitialized
            ? _tail.EndPosition
            : await _tables.FindAsync<long>(LogPositionCounter.ScanLog.SelectSql, parameters: null, cancellationToken);

    public async Task<long> DeleteBeforeAsync(
        DateTimeOffset before,
        Func<string, Task<int>> getHighestLimit,
        CancellationToken cancellationToken
    )
    {
        var deleted = 0L;
        foreach (var campaign in await ListCampaignsAsync(cancellationToken))
        {
            var from = 0L;
            while (
                await FindDeleteBatchEndAsync(
                    campaign,
                    from,
                    LogPositionCounter.GetPositionAt(before),
                    cancellationToken
                )
                    is { } to
            )
            {
                var expired = await _tables.ListAsync<Guid>(
                    $"""
                    SELECT event_id FROM tally_event
                    WHERE campaign = @campaign AND id > @from AND id <= @to AND {RetentionSql.CanDelete}
                    """,
                    new
                    {
                        campaign,
                        from,
                        to,
                        cutoff = before,
                        limit = await getHighestLimit(campaign),
                        staff = Guid.Empty,
                    },
                    cancellationToken
                );
                await DeleteAsync(expired, cancellationToken);
                deleted += expired.Length;
                from = to;
            }
        }

        return deleted;
    }

    /// <summary>
    /// Returns whether the in-memory cache (<see cref="LogTail"/>) has the newest rows of the scan log. If other
    /// processes share the database, this is checked with a query, whose result is reused for 10 ms.
    /// </summary>
    private async ValueTask<bool> IsTailCurrentAsync(CancellationToken cancellationToken)
    {
        if (
            _tail.IsInitialized
            && (!_tables.IsPostgres || _time.GetElapsedTime(Volatile.Read(ref _tailCheckedAt)) < s_maxTailStaleness)
        )
        {
            return _isTailCurrent;
        }

        var startedAt = _time.GetTimestamp();
        var end = await _tables.FindAsync<long>(
            LogPositionCounter.ScanLog.SelectSql,
            parameters: null,
            cancellationToken
        );
        _tail.Initialize(end);
        SetTailCurrent(end <= _tail.EndPosition, startedAt);
        return _isTailCurrent;
    }

    private void SetTailCurrent(bool isCurrent, long at)
    {
        _isTailCurrent = isCurrent;
        Volatile.Write(ref _tailCheckedAt, at);
    }

    /// <summary>Flushes the pending appends.</summary>
    public void Dispose() => _appendBatcher.Dispose();

    private async Task<long?[]> WriteAsync(List<(TallyRow Row, object?[] Values)> rows)
    {
        var known = _tail.EndPosition;
        var written = await _tables.ForBatches.InsertAsync(
            new AppendBatch(
                LogPositionCounter.ScanLog,
                LogPositionCounter.GetPositionAt(_time.GetUtcNow()),
                "tally_event",
                "id",
                ColumnDefinitions,
                "ON CONFLICT DO NOTHING",
                rows.ConvertAll(row => row.Values)
            )
        );
        if (written.PreviousPosition < known)
        {
            _tables.ThrowDatabaseReplaced("its log ends before a position that this process has already written");
        }

        long?[] positions = [.. written.Positions];
        _tail.AddRows(
            written.PreviousPosition,
            written.LastPosition,
            rows.Zip(positions, (row, position) => row.Row with { Position = position ?? 0 })
                .Where(row => row.Position > 0)
        );
        SetTailCurrent(isCurrent: true, _time.GetTimestamp());
        return positions;
    }

    private static object?[] ToColumnValues(TallyRow row)
    {
        var scan = row.Scan;
        var state = row.State is null ? null : s_stateJson.GetValue(row.State, StateJson.From);
        var isIndexedPassage = scan.IsPassage && row.Counts is not null;
        return
        [
            row.Certificate,
            row.SequenceNumber,
            scan.EventId,
            scan.Campaign,
            (int)scan.Type,
            scan.RelatedEventId,
            scan.ReaderId,
            scan.ReaderName,
            scan.Gate,
            scan.Offline,
            ColumnTypes.ToTicks(scan.ReaderTime),
            scan.Offset.Ticks,
            ColumnTypes.ToTicks(scan.NotBefore),
            ColumnTypes.ToTicks(scan.ReceivedAt),
            ColumnTypes.ToTicks(scan.Time),
            (int)row.Decision.Outcome,
            Json(row.Decision.First),
            Json(row.Decision.Displaced),
            state?.Legacy,
            scan.ZoneId,
            (int?)scan.Answer,
            Json(scan.Terms),
            Json(scan.Override),
            state?.Current,
            Json(row.Counts),
            Json(row.Conflicts),
            isIndexedPassage ? (int)scan.Type : null,
        ];

        static string? Json<T>(T? value) => value is null ? null : ColumnTypes.ToJson(value);
    }

    /// <summary>
    /// Lists the campaigns that appear in the log. The query jumps from campaign to campaign in the index (a skip
    /// scan), instead of reading every row.
    /// </summary>
    private ValueTask<ImmutableArray<string>> ListCampaignsAsync(CancellationToken cancellationToken) =>
        _tables.ListAsync<string>(
            """
            WITH RECURSIVE found (campaign) AS (
              SELECT min(campaign) FROM tally_event
              UNION ALL SELECT (SELECT min(campaign) FROM tally_event WHERE tally_event.campaign > found.campaign)
              FROM found WHERE found.campaign IS NOT NULL)
            SELECT campaign FROM found WHERE campaign IS NOT NULL
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>Deletes rows, together with the entries and conflicts that the attendee list derived from them.</summary>
    private async Task DeleteAsync(ImmutableArray<Guid> eventIds, CancellationToken cancellationToken)
    {
        if (eventIds.IsEmpty)
        {
            return;
        }

        var isExpired = $"event_id IN (SELECT wanted FROM {_tables.JsonRowsSql("@ids", "wanted uuid")})";
        await _tables.WriteAsync(
            $"""
            {_tables.AdvisoryLockSql(AttendanceWriter.AdvisoryLockId)}
            DELETE FROM tally_entry WHERE {isExpired};
            DELETE FROM tally_open_conflict WHERE {isExpired};
            DELETE FROM tally_event WHERE {isExpired}
            """,
            new { ids = ColumnTypes.ToJson(eventIds.Select(wanted => new { wanted })) },
            cancellationToken
        );
    }

    private ValueTask<long?> FindDeleteBatchEndAsync(
        string campaign,
        long from,
        long before,
        CancellationToken cancellationToken
    ) =>
        _tables.FindAsync<long?>(
            $"""
            SELECT max(id) FROM (
              SELECT id FROM tally_event WHERE campaign = @campaign AND id > @from AND id < @before
              ORDER BY id LIMIT {DeleteBatchSize}) AS step
            """,
            new
            {
                campaign,
                from,
                before,
            },
            cancellationToken
        );

    /// <summary>The values of the columns <c>state</c> and <c>visit</c>.</summary>
    private sealed record StateJson(string Current, string Legacy)
    {
        public static StateJson From(AdmissionState state) =>
            new(ColumnTypes.ToJson(state), ColumnTypes.ToJson(LegacyVisitState.From(state)));
    }
}
