using System.Runtime.InteropServices;

namespace Actors.Tallying.Events;

/// <summary>Computes a campaign's counters and statistics incrementally from its scan log.</summary>
internal sealed class CampaignScanCounter
{
    private const int PageSize = 1_000;
    private const int MaxReaders = 1_000;
    private const int MaxHours = 168;
    private const int MaxGates = 256;

    private static readonly TimeSpan s_quarterHour = TimeSpan.FromMinutes(15);

    private readonly Dictionary<ScanSummary, long> _scans = [];
    private readonly Dictionary<Guid, ReaderCount> _readers = [];
    private readonly SortedDictionary<DateTimeOffset, HourCount> _hours = [];
    private readonly SortedDictionary<DateTimeOffset, QuarterCount> _quarters = [];
    private readonly SortedDictionary<DateTimeOffset, QuarterCount> _dayStarts = [];
    private readonly SortedDictionary<string, GateCount> _gates = new(StringComparer.Ordinal);
    private readonly SortedDictionary<DateTimeOffset, long> _insideChanges = [];
    private readonly ZoneCounter _zones;
    private readonly PlaceReservations _reservations;
    private long _entryScanCount;
    private long _reorderCount;

    public CampaignScanCounter(CampaignCounts? stored, PlaceReservations reservations)
    {
        _reservations = reservations;
        if (stored is null)
        {
            _zones = new ZoneCounter([]);
            return;
        }

        Cursor = stored.Cursor;
        _entryScanCount = stored.Seen;
        _reorderCount = stored.Reordered;
        _zones = new ZoneCounter(stored.Zones);
        _insideChanges = new(stored.InsideChanges);
        stored.Scans.ForEach(count => _scans[count.Summary] = count.Count);
        stored.Readers.ForEach(count => _readers[count.ReaderId] = count);
        stored.Hours.ForEach(count => _hours[count.Start] = count);
        stored.Quarters.ForEach(count => _quarters[count.Start] = count);
        stored.DayStarts.ForEach(count => _dayStarts[count.Start] = count);
        stored.Gates.ForEach(count => _gates[count.Gate] = count);
    }

    public long Cursor { get; private set; }

    public async Task CatchUpAsync(ITallyLog tallyLog, string campaign, LogSource source, EntryRules rules)
    {
        EventPage page;
        do
        {
            page = await tallyLog.ReadFromAsync(source, campaign, Cursor, PageSize);

            // An interleaved call may have counted some of these events meanwhile.
            foreach (var tallyEvent in page.Events.Where(logged => logged.Position > Cursor))
            {
                CountEvent(tallyEvent, rules);
            }

            Cursor = Math.Max(Cursor, page.Cursor);
        } while (page.More);
    }

    /// <inheritdoc cref="ICampaignGrain.ReservePlaceAsync"/>
    public long ReservePlace(string zone, int capacity, Guid eventId, DateTimeOffset now) =>
        _reservations.Reserve(zone, capacity, _zones.Get(zone).GetInsideAt(now), eventId, now);

    /// <param name="capacity">The campaign's capacity, which applies if the main zone has none.</param>
    public CampaignCounters GetCounters(EntryRules rules, int? capacity, DateTimeOffset now)
    {
        var zones = _zones.GetCurrent(rules, capacity, now);
        var main = zones[0];
        var gates = _gates.Values.Where(gate => gate is not { Entries: 0, Exits: 0 });
        return new CampaignCounters(Cursor, now, main.Entries, main.Exits, main.Capacity, [.. gates], zones);
    }

    public CampaignStatistics GetStatistics(EntryRules rules, int? capacity, DateTimeOffset now) =>
        new(
            Cursor,
            _entryScanCount,
            _reorderCount,
            [.. GetScanCounts()],
            [.. _readers.Values.OrderByDescending(count => count.Seen).ThenBy(count => count.ReaderId)],
            [.. _hours.Values],
            GetCounters(rules, capacity, now),
            [.. GetQuartersWithOccupancy(now)],
            [.. _dayStarts.Values]
        );

    /// <summary>Removes the names of the readers, and gives the gates numbers instead of names.</summary>
    public void Anonymise()
    {
        foreach (var count in _readers.Values.ToList())
        {
            _readers[count.ReaderId] = count with { ReaderName = AnonymousReaders.Replace(count.ReaderName) };
        }

        // Leading zeros keep the order, so that repeating this changes nothing.
        var gates = _gates.Values.Select((count, index) => count with { Gate = $"{index + 1:000}" }).ToList();
        _gates.Clear();
        gates.ForEach(count => _gates[count.Gate] = count);
    }

    public CampaignCounts ToState() =>
        new(
            Cursor,
            _entryScanCount,
            _reorderCount,
            [.. GetScanCounts()],
            [.. _readers.Values],
            [.. _hours.Values],
            [.. _gates.Values],
            [.. _quarters.Values],
            [.. _zones.All],
            new(_insideChanges),
            [.. _dayStarts.Values]
        );

    private void CountEvent(TallyEvent tallyEvent, EntryRules rules)
    {
        _reservations.Release(tallyEvent.EventId);
        if (tallyEvent.Counts is { } change)
        {
            CountPassage(tallyEvent, change, rules);
        }

        switch (tallyEvent)
        {
            case { Type: TallyEventType.Reorder }:
                _reorderCount++;
                break;
            case { Type: TallyEventType.Resolve or TallyEventType.Revoked or TallyEventType.Amend }:
                break;
            case { Type: TallyEventType.Seen or TallyEventType.Exit, RelatedEventId: not null }:
                // This passage was only copied from a lost certificate to its replacement. Nothing was scanned.
                break;
            default:
                CountScan(tallyEvent, rules);
                break;
        }
    }

    private void CountPassage(TallyEvent tallyEvent, CountChange change, EntryRules rules)
    {
        _zones.Add(change, tallyEvent.ReceivedAt);
        CountGate(tallyEvent.Gate, change.Entries, change.Exits);
        if (change.Zone == Zone.MainId)
        {
            var time = change.PassageTime ?? tallyEvent.Time;
            CountInterval(new(time, Seen: 0, change.Entries, change.Exits, Refused: 0), rules);
            CountOccupancy(RoundDown(time, s_quarterHour.Ticks), change);
        }
    }

    private void CountOccupancy(DateTimeOffset quarter, CountChange change)
    {
        // An attendee who was checked out automatically is not inside, so entering again does not end that stay.
        var stays = change.Inside.Where(stay => !(stay.Until <= quarter));
        _insideChanges[quarter] = _insideChanges.GetValueOrDefault(quarter) + stays.Sum(stay => stay.Count);
        foreach (var stay in stays)
        {
            if (stay.Until is { } until)
            {
                var checkOut = RoundDown(until, s_quarterHour.Ticks);
                _insideChanges[checkOut] = _insideChanges.GetValueOrDefault(checkOut) - stay.Count;
            }
        }

        DropOldest(_insideChanges, 2 * QuarterCount.MaxKept);
    }

    private void CountScan(TallyEvent tallyEvent, EntryRules rules)
    {
        CollectionsMarshal.GetValueRefOrAddDefault(_scans, tallyEvent.Summary, out _)++;
        var isEntryScan = tallyEvent.Type == TallyEventType.Seen;
        if (isEntryScan)
        {
            var checkIns = tallyEvent.Effect == ScanEffect.CheckedIn ? 1 : 0;
            _entryScanCount++;
            CountReader(tallyEvent, checkIns);
            CountHour(tallyEvent, checkIns);
        }

        var isRefused = QuarterCount.CountsAsRefused(tallyEvent.Answer);
        CountInterval(new(tallyEvent.Time, isEntryScan ? 1 : 0, Entries: 0, Exits: 0, isRefused ? 1 : 0), rules);
    }

    /// <summary>Adds the occupancy at the end of each interval, calculated backwards from the current occupancy.</summary>
    private IEnumerable<QuarterCount> GetQuartersWithOccupancy(DateTimeOffset now)
    {
        var changes = new Queue<KeyValuePair<DateTimeOffset, long>>(_insideChanges.Where(change => change.Key <= now));
        var inside = _zones.Get(Zone.MainId).GetInsideAt(now) - changes.Sum(change => change.Value);
        foreach (var quarter in _quarters.Values)
        {
            while (changes.TryPeek(out var change) && change.Key <= quarter.Start)
            {
                inside += changes.Dequeue().Value;
            }

            yield return quarter with
            {
                Inside = Math.Max(0, inside),
            };
        }
    }

    private IEnumerable<ScanCount> GetScanCounts() => _scans.Select(count => new ScanCount(count.Key, count.Value));

    private void CountReader(TallyEvent tallyEvent, int checkIns)
    {
        if (_readers.TryGetValue(tallyEvent.ReaderId, out var count) || _readers.Count < MaxReaders)
        {
            _readers[tallyEvent.ReaderId] = new ReaderCount(
                tallyEvent.ReaderId,
                tallyEvent.ReaderName,
                (count?.Seen ?? 0) + 1,
                (count?.First ?? 0) + checkIns,
                tallyEvent.ReceivedAt
            );
        }
    }

    private void CountHour(TallyEvent tallyEvent, int checkIns)
    {
        var start = RoundDown(tallyEvent.ReceivedAt, TimeSpan.TicksPerHour);
        var count = _hours.GetValueOrDefault(start) ?? new HourCount(start, 0, 0);
        _hours[start] = count with { Seen = count.Seen + 1, First = count.First + checkIns };
        DropOldest(_hours, MaxHours);
    }

    private void CountGate(string? gate, int entries, int exits)
    {
        if (gate is not null && (entries, exits) != (0, 0) && (_gates.ContainsKey(gate) || _gates.Count < MaxGates))
        {
            var count = _gates.GetValueOrDefault(gate) ?? new GateCount(gate, 0, 0);
            _gates[gate] = count with { Entries = count.Entries + entries, Exits = count.Exits + exits };
        }
    }

    /// <param name="change">What to add, with the time of the scan as its start.</param>
    private void CountInterval(QuarterCount change, EntryRules rules)
    {
        var quarter = RoundDown(change.Start, s_quarterHour.Ticks);
        Add(_quarters, quarter, change);

        // UTC offsets are whole quarters, so only such an end of the day divides an interval.
        var main = rules.Zones[0];
        if (main.DayEnds.Ticks % s_quarterHour.Ticks != 0)
        {
            var day = ZoneDays.GetPeriod(rules, main, ZoneDays.GetDay(rules, main, change.Start));
            if (day.From > quarter)
            {
                Add(_dayStarts, day.From, change);
            }
        }
    }

    private static void Add(
        SortedDictionary<DateTimeOffset, QuarterCount> counts,
        DateTimeOffset start,
        QuarterCount change
    )
    {
        var count = counts.GetValueOrDefault(start) ?? new QuarterCount(start, 0, 0, 0, 0);
        counts[start] = new(
            start,
            count.Seen + change.Seen,
            count.Entries + change.Entries,
            count.Exits + change.Exits,
            count.Refused + change.Refused
        );
        DropOldest(counts, QuarterCount.MaxKept);
    }

    private static DateTimeOffset RoundDown(DateTimeOffset time, long intervalTicks) =>
        new(time.UtcTicks - time.UtcTicks % intervalTicks, TimeSpan.Zero);

    private static void DropOldest<TCount>(SortedDictionary<DateTimeOffset, TCount> counts, int max)
    {
        while (counts.Count > max)
        {
            counts.Remove(counts.Keys.First());
        }
    }
}
