using System.Runtime.InteropServices;

namespace Actors.Tallying;

/// <summary>
/// The newest rows of one campaign's scan log, in memory. It holds every row after its start position, up to and
/// including <see cref="EndPosition"/>. Both positions only grow.
/// </summary>
/// <remarks>
/// Rows that this process writes are added directly. If another process may have written before them, they stay
/// pending until <see cref="LogTailCache"/> has read the rows in between.
/// </remarks>
internal sealed class LogTail
{
    /// <summary>More rows are pending only if the tail is not being read. It then drops its older rows.</summary>
    internal const int MaxPendingRows = 4_096;

    private readonly Lock _lock = new();
    private readonly List<LogTailRow> _rows = [];
    private readonly List<LogTailRow> _pendingRows = [];
    private long _startPosition = -1;
    private long _endPosition = -1;
    private long _endAtLastIdleCheck;
    private long _ownRowsStart;
    private long _checkedAt;
    private bool _hasOtherWriters;

    public bool IsInitialized => EndPosition >= 0;

    public long EndPosition => Volatile.Read(ref _endPosition);

    public int RowCount => _rows.Count;

    /// <summary>Returns whether the tail begins too late for a cursor.</summary>
    public bool StartsAfter(long position) => position < Volatile.Read(ref _startPosition);

    /// <summary>Returns how current the tail is, or null if it is not initialized.</summary>
    public LogTailStatus? GetStatus()
    {
        lock (_lock)
        {
            return IsInitialized ? new LogTailStatus(_checkedAt, _hasOtherWriters, _pendingRows.Count > 0) : null;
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

    public void EvictOlderHalf()
    {
        lock (_lock)
        {
            if (_rows.Count > 0)
            {
                var count = (_rows.Count + 1) / 2;
                _startPosition = _rows[count - 1].Position;
                _rows.RemoveRange(0, count);
                _rows.TrimExcess();
            }
        }
    }

    /// <summary>Drops all rows if none was added since the previous call.</summary>
    public void EvictIfUnchanged()
    {
        lock (_lock)
        {
            if (_endPosition == _endAtLastIdleCheck)
            {
                RestartAt(_endPosition);
                _rows.TrimExcess();
            }

            _endAtLastIdleCheck = _endPosition;
        }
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
