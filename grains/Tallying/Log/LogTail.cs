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
    private readonly Dictionary<string, List<Entry>> _campaigns = new(StringComparer.Ordinal);
    private int _count;
    private long _start = long.MaxValue;
    private long _end;

    public long End
    {
        get
        {
            lock (_lock)
            {
                return _end;
            }
        }
    }

    public bool IsInitialized => Volatile.Read(ref _start) != long.MaxValue;

    /// <summary>Starts caching from the given end position of the scan log. Later calls have no effect.</summary>
    public void Initialize(long end)
    {
        lock (_lock)
        {
            if (!IsInitialized)
            {
                _start = end;
                _end = end;
            }
        }
    }

    /// <summary>Adds a batch of rows that was just written.</summary>
    /// <param name="previous">
    /// The position at which the log ended before these rows were written. If it is not the end of the cache, another
    /// process has written rows in between, and the cache is cleared.
    /// </param>
    /// <param name="rows">The rows, in log order.</param>
    public void Add(long previous, long end, IEnumerable<TallyRow> rows)
    {
        lock (_lock)
        {
            if (previous != _end)
            {
                _campaigns.Clear();
                _start = previous;
                _count = 0;
            }

            _end = end;
            foreach (var row in rows)
            {
                ref var campaign = ref CollectionsMarshal.GetValueRefOrAddDefault(_campaigns, row.Scan.Campaign, out _);
                campaign ??= [];
                campaign.Add(new Entry(row.Position, [.. row.ToEvents()]));
                _count++;
            }

            if (_count > MaxRows)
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
            if (after < _start)
            {
                return null;
            }

            var rows = _campaigns.TryGetValue(campaign, out var known) ? CollectionsMarshal.AsSpan(known) : [];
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
        _start += (_end - _start) / 2;
        foreach (var (campaign, rows) in _campaigns)
        {
            var old = CountUpTo(CollectionsMarshal.AsSpan(rows), _start);
            rows.RemoveRange(0, old);
            _count -= old;
            if (rows.Count == 0)
            {
                _campaigns.Remove(campaign);
            }
        }
    }

    private static int CountUpTo(ReadOnlySpan<Entry> rows, long position)
    {
        var index = rows.BinarySearch(new PositionComparable(position));
        return index < 0 ? ~index : index + 1;
    }

    private sealed record Entry(long Position, ImmutableArray<TallyEvent> Events);

    private readonly struct PositionComparable(long position) : IComparable<Entry>
    {
        public int CompareTo(Entry? other) => position.CompareTo(other!.Position);
    }
}
