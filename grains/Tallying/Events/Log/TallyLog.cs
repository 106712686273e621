using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Actors.Tallying.Events;

/// <inheritdoc cref="ITallyLog"/>
internal sealed class TallyLog : ITallyLog, IDisposable
{
    private const int MaxPageSize = 1_000;

    private const string RowColumnDefinitions =
        "certificate uuid, number int, event_id uuid, campaign text, type int, related_event uuid, reader uuid, "
        + "actor text, reader_name text, gate text, offline boolean, reader_time bigint, clock_offset bigint, "
        + "not_before bigint, received_at bigint, time bigint, effect int, first text, displaced text, "
        + "zone text, answer int, terms text, waived text, state text, counts text, conflicts text, "
        + "session_id uuid";

    public const string ColumnDefinitions = RowColumnDefinitions + ", passage int, is_late boolean";

    /// <summary>
    /// How much history a client receives when it reads the log without a cursor. A day covers the current event, and
    /// bounds the first sync of a campaign that runs for years.
    /// </summary>
    public static readonly TimeSpan RecentWindow = TimeSpan.FromHours(24);

    /// <summary>
    /// Selects the <c>campaign</c> and last <c>place</c> of each campaign in the log. The query jumps from campaign to
    /// campaign in the index (a skip scan), instead of reading every row.
    /// </summary>
    public const string SelectCampaignEndsSql = """
        WITH RECURSIVE found (campaign) AS (
          SELECT min(campaign) FROM tally_event
          UNION ALL SELECT (SELECT min(campaign) FROM tally_event e WHERE e.campaign > found.campaign)
          FROM found WHERE found.campaign IS NOT NULL)
        SELECT campaign, (SELECT max(id) FROM tally_event e WHERE e.campaign = found.campaign) AS place
        FROM found WHERE campaign IS NOT NULL
        """;

    public static readonly string Columns = Tables.GetColumnNames(RowColumnDefinitions);

    /// <summary>The JSON of the states that grains have cached. A refusal stores the same state again.</summary>
    private static readonly ConditionalWeakTable<AdmissionState, string> s_stateJson = [];

    private readonly Tables _tables;
    private readonly ChangedCampaigns _changed;
    private readonly BulkWriteSize _bulkWrites;
    private readonly TimeProvider _time;
    private readonly LogTailCache _tails;
    private readonly ConcurrentDictionary<string, LogWriter> _writers = new(StringComparer.Ordinal);
    private readonly Lock _createLock = new();

    public TallyLog(Tables tables, ChangedCampaigns changed, BulkWriteSize bulkWrites, TimeProvider time)
    {
        _tables = tables;
        _changed = changed;
        _bulkWrites = bulkWrites;
        _time = time;
        _tails = new(tables, time, LogTailCache.GetMaxRows(MemoryBudget.ForCurrentProcess()));
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Rows are written in batches by a single writer, which is the bottleneck. To spare it work, the row is serialized
    /// here, before it is queued.
    /// </remarks>
    public Task<long?> AppendAsync(TallyRow row)
    {
        // No visitor waits for the row of a revocation, so revoking many tickets must not make its own batches small.
        if (row.Scan.Type is not TallyEventType.Revoked)
        {
            _bulkWrites.RecordScan();
        }

        return GetWriter(row.Scan.Campaign).AppendAsync(row, ToColumnValues(row));
    }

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
            ON CONFLICT (reader) DO UPDATE SET synced_at = excluded.synced_at,
              synced_before_epoch = CASE WHEN tally_reader.synced_at <= (SELECT max(started_at) FROM storage_epoch)
                THEN tally_reader.synced_at ELSE tally_reader.synced_before_epoch END
            WHERE tally_reader.synced_at < excluded.synced_at OR tally_reader.synced_at > @misdated
            """,
            new
            {
                reader,
                at,
                misdated = at + ClockSkew.Tolerance,
            },
            CancellationToken.None
        );

    public async Task<DateTimeOffset?> FindLastSyncAsync(Guid reader) =>
        await _tables.FindAsync<DateTimeOffset?>(
            "SELECT synced_at FROM tally_reader WHERE reader = @reader",
            new { reader },
            CancellationToken.None
        );

    public Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken) =>
        ReadPageAsync(campaign, after, limit, LogSource.Cache, cancellationToken);

    public Task<EventPage> ReadFromAsync(LogSource source, string campaign, long after, int limit) =>
        ReadPageAsync(campaign, after, limit, source, CancellationToken.None);

    public async Task<bool> IsBeyondEndAsync(string campaign, long position)
    {
        var tail = GetTail(campaign);
        if (position <= Math.Max(tail.EndPosition, tail.CounterPosition))
        {
            return false;
        }

        var last = await GetLastPositionAsync(campaign, CancellationToken.None);
        tail.CounterPosition = last;
        return position > last;
    }

    public LogTail GetTail(string campaign) => _tails.GetTail(campaign);

    public Task FillTailAsync(string campaign) => _tails.FillAsync(campaign);

    public async Task<long> GetLastPositionAsync(string campaign, CancellationToken cancellationToken) =>
        await _tables.FindAsync<long>(TallyCounters.SelectLogEndSql, new { campaign }, cancellationToken);

    /// <summary>Flushes the pending appends.</summary>
    public void Dispose()
    {
        foreach (var writer in _writers.Values)
        {
            writer.Dispose();
        }

        _tails.Dispose();
    }

    /// <summary>
    /// On PostgreSQL, each campaign has a writer, so that it never waits for another campaign's lock. SQLite runs one
    /// transaction at a time, so there all campaigns share a writer and its commits.
    /// </summary>
    private LogWriter GetWriter(string campaign)
    {
        var ownCampaign = _tables.IsPostgres ? campaign : null;
        var key = ownCampaign ?? "";
        if (_writers.TryGetValue(key, out var known))
        {
            return known;
        }

        lock (_createLock)
        {
            if (!_writers.TryGetValue(key, out var writer))
            {
                writer = new LogWriter(ownCampaign, _tables, _tails, _changed, _time);
                _writers[key] = writer;
            }

            return writer;
        }
    }

    private async Task<EventPage> ReadPageAsync(
        string campaign,
        long after,
        int limit,
        LogSource source,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        limit = Math.Min(limit, MaxPageSize);
        if (
            source != LogSource.Database
            && await _tails.ReadAsync(campaign, after, limit, source, cancellationToken) is { } page
        )
        {
            return page;
        }

        var rows = await _tables.ListAsync<TallyEventRow>(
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
            cancellationToken
        );
        var more = rows.Length > limit;
        rows = more ? rows[..limit] : rows;
        return new EventPage(
            rows is [.., var last] ? last.Id : after,
            more,
            [.. rows.SelectMany(row => row.ToEvents())]
        );
    }

    internal static object?[] ToColumnValues(TallyRow row)
    {
        var scan = row.Scan;
        var state = row.State is null ? null : s_stateJson.GetValue(row.State, ColumnTypes.ToJson);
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
            Json(row.Actor),
            scan.ReaderName,
            scan.Gate,
            scan.Offline,
            ColumnTypes.ToTicks(scan.ReaderTime),
            scan.Offset.Ticks,
            ColumnTypes.ToTicks(scan.NotBefore),
            ColumnTypes.ToTicks(scan.ReceivedAt),
            ColumnTypes.ToTicks(scan.Time),
            (int)row.Decision.Effect,
            Json(row.Decision.First),
            Json(row.Decision.Displaced),
            scan.ZoneId,
            (int?)scan.Answer,
            Json(scan.Terms),
            Json(scan.Override),
            state,
            Json(row.Counts),
            Json(row.Conflicts),
            scan.SessionId,
            isIndexedPassage ? (int)scan.Type : null,
            scan.IsLate ? true : null,
        ];

        static string? Json<T>(T? value) => value is null ? null : ColumnTypes.ToJson(value);
    }
}
