using System.Collections.Concurrent;

namespace Actors.Tallying.Events;

/// <summary>
/// A silo's only cache of recent events, with a <see cref="LogTail"/> for each campaign. Event lists, pushes and
/// counters all read it. It reads each row of another process once, however many readers ask.
/// </summary>
internal sealed class LogTailCache : IDisposable
{
    /// <summary>A tail that is further behind keeps only the newest rows.</summary>
    internal const int MaxCatchUpRows = 4_096;

    private const int RowsBetweenSizeChecks = 4_096;

    /// <summary>Enough to list a day of a large event while the database is unavailable.</summary>
    private const int MaxBackfillRows = 50_000;

    private const int BackfillPageSize = 1_000;

    /// <summary>
    /// A backfill pauses this many times as long as a page took to load, so that live scans have priority.
    /// </summary>
    private const int BackfillDelayFactor = 3;

    private const int EstimatedRowBytes = 512;

    /// <summary>For how long a check that found no rows of other processes is reused.</summary>
    private static readonly TimeSpan s_quietPeriod = TimeSpan.FromMilliseconds(10);

    /// <summary>A campaign without scans or online readers releases its rows after one or two such periods.</summary>
    private static readonly TimeSpan s_idlePeriod = TimeSpan.FromMinutes(5);

    private readonly Tables _tables;
    private readonly TimeProvider _time;
    private readonly int _maxRows;
    private readonly ITimer _idleTimer;
    private readonly ConcurrentDictionary<string, Entry> _entries = new(StringComparer.Ordinal);
    private readonly Lock _createLock = new();
    private int _rowsSinceSizeCheck;

    /// <param name="maxRows">The capacity of all tails together.</param>
    public LogTailCache(Tables tables, TimeProvider time, int maxRows)
    {
        _tables = tables;
        _time = time;
        _maxRows = maxRows;
        _idleTimer = time.CreateTimer(_ => EvictIdleTails(), state: null, s_idlePeriod, s_idlePeriod);
    }

    /// <summary>For how long any check is reused by a read that may lag.</summary>
    public static TimeSpan MaxLag { get; } = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// For how long <see cref="LogSource.LocalCache"/> reuses a check that found no rows of other processes.
    /// </summary>
    public static TimeSpan MaxLocalLag { get; } = TimeSpan.FromSeconds(2);

    private int RowCount => _entries.Sum(entry => entry.Value.Tail.RowCount);

    public static int GetMaxRows(MemoryBudget memory) =>
        (int)Math.Clamp(memory.BytesPerCache / EstimatedRowBytes, 16_384, 131_072);

    public LogTail GetTail(string campaign) => GetOrCreate(campaign).Tail;

    /// <inheritdoc cref="ITallyLog.FillTailAsync"/>
    public async Task FillAsync(string campaign)
    {
        var (tail, refreshes) = GetOrCreate(campaign);
        tail.MarkUsed();
        if (
            tail.GetStatus() is not { } status
            || (status.IsBehind && _time.GetElapsedTime(status.CheckedAt) >= MaxLocalLag)
        )
        {
            await refreshes.AddAsync(LogSource.LaggingCache);
        }

        if (!tail.TryBeginBackfill())
        {
            return;
        }

        try
        {
            // SQLite reads synchronously, which must not hold up the calling grain.
            await Task.Run(() => BackfillAsync(campaign, tail));
        }
        catch
        {
            tail.CancelBackfill();
            throw;
        }
    }

    /// <summary>Returns a page of a campaign's events, or null if the cache does not go back that far.</summary>
    public async ValueTask<EventPage?> ReadAsync(
        string campaign,
        long after,
        int limit,
        LogSource source,
        CancellationToken cancellationToken
    )
    {
        var (tail, refreshes) = GetOrCreate(campaign);
        if (!tail.StartsAfter(after) && !IsCurrent(tail, source))
        {
            await refreshes.AddAsync(source).WaitAsync(cancellationToken);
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

    private bool IsCurrent(LogTail tail, LogSource source)
    {
        if (tail.GetStatus() is not { } status)
        {
            return false;
        }

        if (!_tables.IsPostgres)
        {
            // Only one process writes to the embedded database.
            return !status.IsBehind;
        }

        var age = _time.GetElapsedTime(status.CheckedAt);
        var isOnlyWriter = status is { HasOtherWriters: false, IsBehind: false };
        return source switch
        {
            LogSource.LaggingCache => age < MaxLag,
            LogSource.LocalCache => isOnlyWriter && age < MaxLocalLag,
            _ => isOnlyWriter && age < s_quietPeriod,
        };
    }

    /// <summary>Runs at most one query for all the reads that are waiting.</summary>
    /// <param name="requests">The source of each read.</param>
    private async Task<bool[]> RefreshAsync(string campaign, LogTail tail, List<LogSource> requests)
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
        else if (requests.Distinct().Any(source => !IsCurrent(tail, source)))
        {
            await CatchUpAsync(campaign, tail, startedAt);
        }

        return new bool[requests.Count];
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

    /// <summary>Loads the recent rows before the start of a tail, newest first, as long as there is room.</summary>
    private async Task BackfillAsync(string campaign, LogTail tail)
    {
        // A tail that starts at the last older row also serves the cursors of a campaign that has long been quiet.
        var floor = await _tables.FindAsync<long>(
            "SELECT coalesce(max(id), 0) FROM tally_event WHERE campaign = @campaign AND id <= @since",
            new { campaign, since = GetWindowStart() },
            CancellationToken.None
        );
        var upTo = tail.StartPosition;
        while (upTo > floor)
        {
            var startedAt = TimeProvider.System.GetTimestamp();
            var newestFirst = await _tables.ListAsync(
                $"""
                SELECT {TallyLog.Columns}, id FROM tally_event
                WHERE campaign = @campaign AND id > @floor AND id <= @upTo ORDER BY id DESC LIMIT {BackfillPageSize}
                """,
                new
                {
                    campaign,
                    floor,
                    upTo,
                },
                (TallyEventRow row) => new LogTailRow(row.Id, [.. row.ToEvents()]),
                CancellationToken.None
            );
            var after = newestFirst.Length == BackfillPageSize ? newestFirst[^1].Position - 1 : floor;
            var isAdded = tail.TryPrepend(after, upTo, [.. newestFirst.Reverse()]);
            EvictIfFull(newestFirst.Length);
            if (!isAdded || tail.RowCount >= MaxBackfillRows || RowCount + BackfillPageSize > _maxRows)
            {
                return;
            }

            upTo = after;
            await Task.Delay(BackfillDelayFactor * TimeProvider.System.GetElapsedTime(startedAt), TimeProvider.System);
        }
    }

    private long GetWindowStart() => LogPositionCounter.GetPositionAt(_time.GetUtcNow() - TallyLog.RecentWindow);

    private void EvictIdleTails()
    {
        foreach (var entry in _entries.Values)
        {
            entry.Tail.EvictIfIdle();
            entry.Tail.EvictUpTo(GetWindowStart());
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

        while (RowCount > _maxRows)
        {
            _entries.Values.MaxBy(entry => entry.Tail.RowCount)!.Tail.EvictOlderHalf();
        }
    }

    private sealed record Entry(LogTail Tail, Batcher<LogSource, bool> Refreshes);
}
