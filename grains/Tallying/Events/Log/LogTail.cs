using System.Runtime.InteropServices;

namespace Actors.Tallying.Events;

/// <summary>
/// The newest rows of one campaign's scan log, in memory. It holds every row after its start position, up to and
/// including <see cref="EndPosition"/>. That position only grows.
/// </summary>
/// <remarks>
/// Rows that this process writes are added directly. If another process may have written before them, they stay
/// pending until <see cref="LogTailCache"/> has read the rows in between. Rows that arrive by gossip never move the
/// end, because gossip can lose the rows before them. The class is thread-safe, because the log's writer runs outside
/// grains.
/// </remarks>
internal sealed class LogTail
{
    /// <summary>More rows are pending only if the tail is not being read. It then drops its older rows.</summary>
    internal const int MaxPendingRows = 4_096;

    private readonly Lock _lock = new();
    private readonly List<LogTailRow> _rows = [];
    private readonly List<LogTailRow> _pendingRows = [];
    private readonly List<LogTailRow> _gossipedRows = [];

    /// <summary>Only unconfirmed scans need this index, so it is built on demand.</summary>
    private CheckInIndex? _checkIns;
    private TaskCompletionSource? _announcement;
    private long _counterPosition;
    private bool _hasBackfillBegun;
    private volatile bool _isUsed;
    private long _startPosition = -1;
    private long _endPosition = -1;
    private long _endAtLastIdleCheck;
    private long _ownRowsStart;
    private long _checkedAt;
    private bool _hasOtherWriters;

    public bool IsInitialized => EndPosition >= 0;

    public long EndPosition => Volatile.Read(ref _endPosition);

    public long StartPosition => Volatile.Read(ref _startPosition);

    /// <summary>
    /// A position that the log's counter has reached. On SQLite, other campaigns move it past the end.
    /// </summary>
    public long CounterPosition
    {
        get => Volatile.Read(ref _counterPosition);
        set => Volatile.Write(ref _counterPosition, value);
    }

    public int RowCount => _rows.Count;

    /// <summary>Returns whether the tail begins too late for a cursor.</summary>
    public bool StartsAfter(long position) => position < StartPosition;

    /// <summary>Returns how current the tail is, or null if it is not initialized.</summary>
    public LogTailStatus? GetStatus()
    {
        lock (_lock)
        {
            RemoveReachedGossip();
            var isBehind = _pendingRows.Count > 0 || _gossipedRows.Count > 0;
            return IsInitialized ? new LogTailStatus(_checkedAt, _hasOtherWriters, isBehind) : null;
        }
    }

    /// <summary>Starts caching from the given end of the log. It has no effect on an initialized tail.</summary>
    public void Initialize(long end, long timestamp)
    {
        lock (_lock)
        {
            if (!IsInitialized)
            {
                RestartAt(end);
                _checkedAt = timestamp;
            }
        }
    }

    /// <summary>Adds the rows that this process has just committed. Calls must be in commit order.</summary>
    /// <param name="ownRowsStart">The position after which only this process has written.</param>
    /// <param name="rows">One or more rows, in log order.</param>
    public void AddOwnRows(long ownRowsStart, IReadOnlyList<LogTailRow> rows, long timestamp)
    {
        lock (_lock)
        {
            Initialize(ownRowsStart, timestamp);
            _ownRowsStart = ownRowsStart;
            if (ownRowsStart > _endPosition && _pendingRows.Count + rows.Count > MaxPendingRows)
            {
                _pendingRows.Clear();
                RestartAt(rows[0].Position - 1);
            }

            _pendingRows.AddRange(rows);
            if (TryAppendPendingRows())
            {
                _checkedAt = timestamp;
                _hasOtherWriters = false;
            }
        }
    }

    /// <summary>Returns the position from which to read the database, and the rows that need not be read.</summary>
    public (long After, LogTailRow[] PendingRows) BeginCatchUp()
    {
        lock (_lock)
        {
            return (_endPosition, [.. _pendingRows]);
        }
    }

    /// <summary>Adds the result of a read of the database.</summary>
    /// <param name="after">The position after which <paramref name="rows"/> has no gap.</param>
    /// <param name="rows">The rows that were read and those from <see cref="BeginCatchUp"/>, in log order.</param>
    /// <param name="timestamp">When the read began.</param>
    public void EndCatchUp(long after, IEnumerable<LogTailRow> rows, bool hasOtherWriters, long timestamp)
    {
        lock (_lock)
        {
            if (after > _endPosition)
            {
                RestartAt(after);
            }

            Append(rows);
            _pendingRows.RemoveRange(0, CountUpTo(CollectionsMarshal.AsSpan(_pendingRows), _endPosition));
            TryAppendPendingRows();
            _checkedAt = timestamp;
            _hasOtherWriters = hasOtherWriters;
        }
    }

    /// <summary>Returns a page of events after a log position, or null if the tail does not go back that far.</summary>
    public EventPage? Read(long after, int limit)
    {
        lock (_lock)
        {
            if (!IsInitialized || StartsAfter(after))
            {
                return null;
            }

            var rows = CollectionsMarshal.AsSpan(_rows);
            rows = rows[CountUpTo(rows, after)..];
            var page = rows[..Math.Min(limit, rows.Length)];
            var events = ImmutableArray.CreateBuilder<TallyEvent>(page.Length);
            foreach (var row in page)
            {
                events.AddRange(row.Events);
            }

            return new EventPage(
                page.IsEmpty ? after : page[^1].Position,
                rows.Length > page.Length,
                events.DrainToImmutable()
            );
        }
    }

    /// <summary>Returns a page of all events in memory, for use while the database is unavailable.</summary>
    /// <remarks>
    /// The cursor never moves past an event that may be missing, so the caller can fetch it later from the database. If
    /// there may be a gap right after <paramref name="after"/>, the page holds the newest events instead.
    /// </remarks>
    public EventPage ReadKnown(long after, int limit)
    {
        lock (_lock)
        {
            var complete = Read(after, limit);
            var beyondEnd = GetRowsBeyondEnd().Where(row => row.Position > after).ToList();
            var count = _rows.Count - CountUpTo(CollectionsMarshal.AsSpan(_rows), after);
            var isTooLong = count + beyondEnd.Count > limit;
            if (isTooLong && count > 0 && complete is not null)
            {
                return complete with { More = true };
            }

            var newest = _rows[^Math.Min(count, limit)..].Concat(beyondEnd).TakeLast(limit);
            return new EventPage(
                complete?.Cursor ?? after,
                More: false,
                [.. newest.SelectMany(row => row.Events)],
                HasGap: complete is null || isTooLong
            );
        }
    }

    /// <summary>
    /// Returns the scan that checked the attendee in to a zone. The cache may be incomplete, so null does not prove
    /// that the attendee is outside.
    /// </summary>
    public FirstScan? FindFirstScan(Guid certificate, string zone)
    {
        lock (_lock)
        {
            _checkIns ??= new CheckInIndex();
            _checkIns.CatchUp(_rows);
            RemoveReachedGossip();
            return _checkIns.Find(certificate, zone, _pendingRows.Concat(_gossipedRows));
        }
    }

    /// <summary>Signals that gossip has arrived, and keeps those of its events that the tail lacks.</summary>
    public void Announce(ImmutableArray<TallyEvent> events)
    {
        lock (_lock)
        {
            if (!events.IsEmpty)
            {
                AddGossip(events);
            }

            _announcement?.SetResult();
            _announcement = null;
        }
    }

    /// <summary>Completes at the next call of <see cref="Announce"/>.</summary>
    public Task WaitForAnnouncementAsync()
    {
        lock (_lock)
        {
            _announcement ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return _announcement.Task;
        }
    }

    /// <summary>Returns true for the one caller that is to load the older rows.</summary>
    public bool TryBeginBackfill() => !Interlocked.Exchange(ref _hasBackfillBegun, value: true);

    /// <summary>Ends the backfill, and allows another.</summary>
    public void CancelBackfill() => Volatile.Write(ref _hasBackfillBegun, value: false);

    /// <summary>Adds all rows between two positions. Returns false if rows were evicted while they were read.</summary>
    public bool TryPrepend(long after, long upTo, IReadOnlyList<LogTailRow> rows)
    {
        lock (_lock)
        {
            if (!_hasBackfillBegun || upTo != _startPosition)
            {
                return false;
            }

            _rows.InsertRange(0, rows);
            _startPosition = after;
            _checkIns = null;
            return true;
        }
    }

    /// <summary>Makes the next <see cref="EvictIfIdle"/> keep the rows.</summary>
    public void MarkUsed() => _isUsed = true;

    public void EvictOlderHalf()
    {
        lock (_lock)
        {
            EvictOldest((_rows.Count + 1) / 2);
        }
    }

    public void EvictUpTo(long position)
    {
        lock (_lock)
        {
            EvictOldest(CountUpTo(CollectionsMarshal.AsSpan(_rows), position));
        }
    }

    /// <summary>Drops all rows if the tail has neither grown nor been used since the previous call.</summary>
    public void EvictIfIdle()
    {
        lock (_lock)
        {
            if (_endPosition == _endAtLastIdleCheck && !_isUsed)
            {
                Clear();
            }

            _endAtLastIdleCheck = _endPosition;
            _isUsed = false;
        }
    }

    /// <summary>Drops all rows. Older cursors then read the database.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            // The writer does not report its pending rows again, so the tail must start after them.
            RestartAt(_pendingRows is [.., var last] ? Math.Max(last.Position, _endPosition) : _endPosition);
            _rows.TrimExcess();
            _pendingRows.Clear();
            _gossipedRows.Clear();
            CancelBackfill();
        }
    }

    private void EvictOldest(int count)
    {
        if (count > 0)
        {
            _startPosition = _rows[count - 1].Position;
            _rows.RemoveRange(0, count);
            _rows.TrimExcess();
            _checkIns = null;
        }
    }

    private void AddGossip(ImmutableArray<TallyEvent> events)
    {
        foreach (var row in events.Where(logged => logged.Position > _endPosition).GroupBy(logged => logged.Position))
        {
            var index = CollectionsMarshal.AsSpan(_gossipedRows).BinarySearch(new PositionComparable(row.Key));
            if (index < 0)
            {
                _gossipedRows.Insert(~index, new LogTailRow(row.Key, [.. row]));
            }
        }

        _gossipedRows.RemoveRange(0, Math.Max(0, _gossipedRows.Count - MaxPendingRows));
    }

    private void RemoveReachedGossip() =>
        _gossipedRows.RemoveRange(0, CountUpTo(CollectionsMarshal.AsSpan(_gossipedRows), _endPosition));

    private IEnumerable<LogTailRow> GetRowsBeyondEnd()
    {
        RemoveReachedGossip();
        return _pendingRows.UnionBy(_gossipedRows, row => row.Position).OrderBy(row => row.Position);
    }

    private bool TryAppendPendingRows()
    {
        var mayHaveGap = _ownRowsStart > _endPosition;
        if (mayHaveGap)
        {
            return false;
        }

        Append(_pendingRows);
        _pendingRows.Clear();
        return true;
    }

    /// <summary>Skips the rows that are already there, because a commit and a read can both report a row.</summary>
    private void Append(IEnumerable<LogTailRow> rows)
    {
        foreach (var row in rows)
        {
            if (row.Position > _endPosition)
            {
                _rows.Add(row);
                _endPosition = row.Position;
            }
        }
    }

    private void RestartAt(long position)
    {
        _rows.Clear();
        _checkIns = null;
        _startPosition = position;
        _endPosition = position;
    }

    private static int CountUpTo(ReadOnlySpan<LogTailRow> rows, long position)
    {
        var index = rows.BinarySearch(new PositionComparable(position));
        return index < 0 ? ~index : index + 1;
    }

    private readonly struct PositionComparable(long position) : IComparable<LogTailRow>
    {
        public int CompareTo(LogTailRow? other) => position.CompareTo(other!.Position);
    }
}
