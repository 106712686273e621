using System.Runtime.InteropServices;

namespace Actors.Tallying;

/// <summary>
/// An in-memory cache of the newest rows that this process wrote to the scan log. Readers ask for new events each time
/// they upload a scan, and this cache avoids a database query for each of these requests.
/// </summary>
internal sealed class LogTail
{
    /// <summary>
    /// The cache's capacity. When it is exceeded, the older half of the rows is evicted. The remaining half must hold
    /// at least 3 seconds of scans, which is the interval at which <see cref="GossipService"/> polls the log.
    /// </summary>
    private const int MaxRows = 131_072;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, List<CachedRow>> _rowsByCampaign = new(StringComparer.Ordinal);
    private int _rowCount;
    private long _startPosition = long.MaxValue;
    private long _endPosition;

    public long EndPosition
    {
        get
        {
            lock (_lock)
            {
                return _endPosition;
            }
        }
    }

    public bool IsInitialized => Volatile.Read(ref _startPosition) != long.MaxValue;

    /// <summary>Starts caching from the given end position of the scan log. Later calls have no effect.</summary>
    public void Initialize(long end)
    {
        lock (_lock)
        {
            if (!IsInitialized)
            {
                _startPosition = end;
                _endPosition = end;
            }
        }
    }

    /// <summary>Adds a batch of rows that was just written.</summary>
    /// <param name="previousEnd">
    /// The position at which the log ended before these rows were written. If it is not the end of the cache, another
    /// process has written rows in between, and the cache is cleared.
    /// </param>
    /// <param name="rows">The rows, in log order.</param>
    public void AddRows(long previousEnd, long end, IEnumerable<TallyRow> rows)
    {
        lock (_lock)
        {
            if (previousEnd != _endPosition)
            {
                _rowsByCampaign.Clear();
                _startPosition = previousEnd;
                _rowCount = 0;
            }

            _endPosition = end;
            foreach (var row in rows)
            {
                ref var campaign = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    _rowsByCampaign,
                    row.Scan.Campaign,
                    out _
                );
                campaign ??= [];
                campaign.Add(new CachedRow(row.Position, [.. row.ToEvents()]));
                _rowCount++;
            }

            if (_rowCount > MaxRows)
            {
                EvictOlderHalf();
            }
        }
    }

    /// <summary>
    /// Returns a page of a campaign's events after a log position, or null if the cache does not go back that far.
    /// </summary>
    public EventPage? Read(string campaign, long after, int limit)
    {
        lock (_lock)
        {
            if (after < _startPosition)
            {
                return null;
            }

            var rows = _rowsByCampaign.TryGetValue(campaign, out var known) ? CollectionsMarshal.AsSpan(known) : [];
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

    private void EvictOlderHalf()
    {
        _startPosition += (_endPosition - _startPosition) / 2;
        foreach (var (campaign, rows) in _rowsByCampaign)
        {
            var old = CountUpTo(CollectionsMarshal.AsSpan(rows), _startPosition);
            rows.RemoveRange(0, old);
            _rowCount -= old;
            if (rows.Count == 0)
            {
                _rowsByCampaign.Remove(campaign);
            }
        }
    }

    private static int CountUpTo(ReadOnlySpan<CachedRow> rows, long position)
    {
        var index = rows.BinarySearch(new PositionComparable(position));
        return index < 0 ? ~index : index + 1;
    }

    private sealed record CachedRow(long Position, ImmutableArray<TallyEvent> Events);

    private readonly struct PositionComparable(long position) : IComparable<CachedRow>
    {
        public int CompareTo(CachedRow? other) => position.CompareTo(other!.Position);
    }
}
