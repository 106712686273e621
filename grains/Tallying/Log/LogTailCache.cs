using System.Collections.Concurrent;

namespace Actors.Tallying;

/// <summary>
/// Keeps a <see cref="LogTail"/> for each campaign. Readers ask for new events each time they upload a scan, and this
/// cache avoids a query for each of these requests. It reads each row of another process once, however many readers ask.
/// </summary>
internal sealed class LogTailCache : IDisposable
{
    /// <summary>A tail that is further behind keeps only the newest rows.</summary>
    internal const int MaxCatchUpRows = 4_096;

    private const int RowsBetweenSizeChecks = 4_096;

    /// <summary>
    /// The capacity of all tails together. When it is exceeded, each tail evicts its older half. The remaining half must
    /// hold at least 3 seconds of scans, which is the interval at which <see cref="GossipService"/> polls the log.
    /// </summary>
    private static readonly int s_maxRows = ScanCacheBudget.From(MemoryBudget.ForCurrentProcess()).MaxLogTailRows;

    /// <summary>For how long a check that found no rows of other processes is reused.</summary>
    private static readonly TimeSpan s_quietPeriod = TimeSpan.FromMilliseconds(10);

    /// <summary>A campaign without scans for this long releases its rows, at the latest after twice the time.</summary>
    private static readonly TimeSpan s_idlePeriod = TimeSpan.FromMinutes(2);

    private readonly Tables _tables;
    private readonly TimeProvider _time;
    private readonly ITimer _idleTimer;
    private readonly ConcurrentDictionary<string, Entry> _entries = new(StringComparer.Ordinal);
    private readonly Lock _createLock = new();
    private int _rowsSinceSizeCheck;

    public LogTailCache(Tables tables, TimeProvider time)
    {
        _tables = tables;
        _time = time;
        _idleTimer = time.CreateTimer(_ => EvictIdleTails(), state: null, s_idlePeriod, s_idlePeriod);
    }

    /// <summary>For how long any check is reused by a read that may lag.</summary>
    public static TimeSpan MaxLag { get; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns a page of a campaign's events, or null if the cache does not go back that far.</summary>
    /// <param name="mayLag">Whether the page may lack the rows of the last <see cref="MaxLag"/>.</param>
    public async ValueTask<EventPage?> ReadAsync(
        string campaign,
        long after,
        int limit,
        bool mayLag,
        CancellationToken cancellationToken
    )
    {
        var (tail, refreshes) = GetOrCreate(campaign);
        if (!tail.StartsAfter(after) && !IsCurrent(tail, mayLag))
        {
            await refreshes.AddAsync(mayLag).WaitAsync(cancellationToken);
        }

        return tail.Read(after, limit);
    }

    /// <summary>Returns the position that the campaign's log is known to have reached, or -1. It runs no query.</summary>
    public long GetKnownEnd(string campaign) => GetOrCreate(campaign).Tail.EndPosition;

    /// <inheritdoc cref="LogTail.AddOwnRows"/>
    public void AddOwnRows(string campaign, long ownRowsStart, IReadOnlyList<LogTailRow> rows)
    {
        GetOrCreate(campaign).Tail.AddOwnRows(ownRowsStart, rows, _time.GetTimestamp());
        EvictIfFull(rows.Count);
    }

    public void Dispose()
    {
        _idleTimer.Dispose();
        foreach (var entry in _entries.Values)
        {
            entry.Refreshes.Dispose();
        }
    }

    private Entry GetOrCreate(string campaign)
    {
        if (_entries.TryGetValue(campaign, out var known))
        {
            return known;
        }

        lock (_createLock)
        {
            return _entries.GetOrAdd(campaign, CreateEntry);
        }
    }

    private Entry CreateEntry(string campaign)
    {
        var tail = new LogTail();
        return new Entry(tail, new(requests => RefreshAsync(campaign, tail, requests), maxSize: int.MaxValue));
    }

    private bool IsCurrent(LogTail tail, bool mayLag)
    {
        if (tail.GetStatus() is not { } status)
        {
            return false;
        }

        if (!_tables.IsPostgres)
        {
            // Only one process writes to the embedded database.
            return !status.HasPendingRows;
        }

        var age = _time.GetElapsedTime(status.CheckedAt);
        return mayLag
            ? age < MaxLag
            : age < s_quietPeriod && status is { HasOtherWriters: false, HasPendingRows: false };
    }

    /// <summary>Runs at most one query for all the reads that are waiting.</summary>
    /// <param name="requests">For each read, whether it may lag.</param>
    private async Task<bool[]> RefreshAsync(string campaign, LogTail tail, List<bool> requests)
    {
        var startedAt = _time.GetTimestamp();
        if (!tail.IsInitialized)
        {
            var end = await _tables.FindAsync<long>(
                TallyCounters.SelectLogEndSql,
                new { campaign },
                CancellationToken.None
            );
            tail.Initialize(end, startedAt);
        }
        else if (!IsCurrent(tail, mayLag: !requests.Contains(false)))
        {
            await CatchUpAsync(campaign, tail, startedAt);
        }

        return [.. requests];
    }

    private async Task CatchUpAsync(string campaign, LogTail tail, long startedAt)
    {
        // The pending rows are committed, so the query sees every row before them.
        var (after, pendingRows) = tail.BeginCatchUp();
        var newestFirst = await _tables.ListAsync(
            $"""
            SELECT {TallyLog.Columns}, id FROM tally_event
            WHERE campaign = @campaign AND id > @after
              AND id NOT IN (SELECT known FROM {_tables.JsonRowsSql("@pending", "known bigint")})
            ORDER BY id DESC LIMIT {MaxCatchUpRows}
            """,
            new
            {
                campaign,
                after,
                pending = ColumnTypes.ToJson(pendingRows.Select(row => new { known = row.Position })),
            },
            (TallyEventRow row) => new LogTailRow(row.Id, [.. row.ToEvents()]),
            CancellationToken.None
        );
        var completeAfter = newestFirst.Length == MaxCatchUpRows ? newestFirst[^1].Position : after;
        var rows = newestFirst.Concat(pendingRows).OrderBy(row => row.Position).ToList();
        tail.EndCatchUp(completeAfter, rows, hasOtherWriters: !newestFirst.IsEmpty, startedAt);
        EvictIfFull(newestFirst.Length);
    }

    private void EvictIdleTails()
    {
        foreach (var entry in _entries.Values)
        {
            entry.Tail.EvictIfUnchanged();
        }
    }

    private void EvictIfFull(int addedRows)
    {
        if (
            Interlocked.Add(ref _rowsSinceSizeCheck, addedRows) < RowsBetweenSizeChecks
            || Interlocked.Exchange(ref _rowsSinceSizeCheck, 0) < RowsBetweenSizeChecks
        )
        {
            return;
        }

        var tails = _entries.Values.Select(entry => entry.Tail).ToList();
        if (tails.Sum(tail => tail.RowCount) > s_maxRows)
        {
            tails.ForEach(tail => tail.EvictOlderHalf());
        }
    }

    private sealed record Entry(LogTail Tail, Batcher<bool, bool> Refreshes);
}
