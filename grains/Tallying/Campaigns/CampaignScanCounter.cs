using System.Runtime.InteropServices;

namespace Actors.Tallying;

/// <summary>Computes a campaign's counters and statistics incrementally from its scan log.</summary>
internal sealed class CampaignScanCounter
{
    private const int PageSize = 1_000;
    private const int MaxReaders = 1_000;
    private const int MaxHours = 168;
    private const int MaxQuarterHours = 672;
    private const int MaxGates = 256;

    private readonly Dictionary<ScanOutcome, long> _outcomes = [];
    private readonly Dictionary<Guid, ReaderCount> _readers = [];
    private readonly SortedDictionary<DateTimeOffset, HourCount> _hours = [];
    private readonly SortedDictionary<DateTimeOffset, QuarterCount> _quarters = [];
    private readonly SortedDictionary<string, GateCount> _gates = new(StringComparer.Ordinal);
    private long _entryScanCount;
    private long _reorderCount;
    private long _entries;
    private long _exits;

    public CampaignScanCounter(CampaignCounts? stored)
    {
        if (stored is not null)
        {
            Cursor = stored.Cursor;
            _entryScanCount = stored.Seen;
            _reorderCount = stored.Reordered;
            _entries = stored.Entries;
            _exits = stored.Exits;
            stored.Outcomes.ForEach(count => _outcomes[count.Outcome] = count.Count);
            stored.Readers.ForEach(count => _readers[count.ReaderId] = count);
            stored.Hours.ForEach(count => _hours[count.Start] = count);
            stored.Quarters.ForEach(count => _quarters[count.Start] = count);
            stored.Gates.ForEach(count => _gates[count.Gate] = count);
        }
    }

    public long Cursor { get; private set; }

    public async Task CatchUpAsync(ITallyLog tallyLog, string campaign)
    {
        EventPage page;
        do
        {
            page = await tallyLog.ReadAsync(campaign, Cursor, PageSize, CancellationToken.None);
            foreach (var tallyEvent in page.Events.Where(tallyEvent => tallyEvent.Type != TallyEventType.Resolve))
            {
                CountEvent(tallyEvent);
            }

            Cursor = page.Cursor;
        } while (page.More);
    }

    private void CountEvent(TallyEvent tallyEvent)
    {
        if (tallyEvent.Type == TallyEventType.Reorder)
        {
            _reorderCount++;
            return;
        }

        var (entries, exits) = tallyEvent.Outcome switch
        {
            ScanOutcome.First => (1, 0),
            ScanOutcome.Undone => (-1, 0),
            ScanOutcome.Left => (0, 1),
            ScanOutcome.Reinstated => (0, -1),
            _ => (0, 0),
        };
        _entries += entries;
        _exits += exits;
        CountGate(tallyEvent.Gate, entries, exits);
        CountQuarterHour(tallyEvent, entries, exits);
        if (tallyEvent is { Type: TallyEventType.Seen, RelatedEventId: not null })
        {
            // This check-in was only copied from a lost certificate to its replacement. Nothing was scanned.
            return;
        }

        CollectionsMarshal.GetValueRefOrAddDefault(_outcomes, tallyEvent.Outcome, out _)++;
        if (tallyEvent.Type == TallyEventType.Seen)
        {
            _entryScanCount++;
            CountReader(tallyEvent, entries);
            CountHour(tallyEvent, entries);
        }
    }

    public CampaignCounters GetCounters(int? capacity, DateTimeOffset now) =>
        new(Cursor, now, _entries, _exits, capacity, [.. _gates.Values]);

    public CampaignStatistics GetStatistics(int? capacity, DateTimeOffset now) =>
        new(
            Cursor,
            _entryScanCount,
            _reorderCount,
            [.. GetOutcomeCounts().OrderBy(count => count.Outcome)],
            [.. _readers.Values.OrderByDescending(count => count.Seen).ThenBy(count => count.ReaderId)],
            [.. _hours.Values],
            GetCounters(capacity, now),
            [.. _quarters.Values]
        );

    public CampaignCounts ToState() =>
        new(
            Cursor,
            _entryScanCount,
            _reorderCount,
            _entries,
            _exits,
            [.. GetOutcomeCounts()],
            [.. _readers.Values],
            [.. _hours.Values],
            [.. _gates.Values],
            [.. _quarters.Values]
        );

    private IEnumerable<OutcomeCount> GetOutcomeCounts() =>
        _outcomes.Select(count => new OutcomeCount(count.Key, count.Value));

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

    private void CountQuarterHour(TallyEvent tallyEvent, int entries, int exits)
    {
        var start = RoundDown(tallyEvent.Time, 15 * TimeSpan.TicksPerMinute);
        var count = _quarters.GetValueOrDefault(start) ?? new QuarterCount(start, 0, 0, 0, 0);
        var refused =
            tallyEvent.Type != TallyEventType.Undo
            && tallyEvent.Outcome
                is ScanOutcome.Unknown
                    or ScanOutcome.Foreign
                    or ScanOutcome.Expired
                    or ScanOutcome.Early
                    or ScanOutcome.Revoked
                    or ScanOutcome.Forged;
        refused |= DirectionRules.IsWrongDirection(tallyEvent.Type, tallyEvent.Outcome);
        var seen = tallyEvent is { Type: TallyEventType.Seen, RelatedEventId: null } ? 1 : 0;
        _quarters[start] = new QuarterCount(
            start,
            count.Seen + seen,
            count.Entries + entries,
            count.Exits + exits,
            count.Refused + (refused ? 1 : 0)
        );
        DropOldest(_quarters, MaxQuarterHours);
    }

    private static DateTimeOffset RoundDown(DateTimeOffset time, long intervalTicks) =>
        new(time.UtcTicks - time.UtcTicks % intervalTicks, TimeSpan.Zero);

    private static void DropOldest<TCount>(SortedDictionary<DateTimeOffset, TCount> counts, int max)
    {
        if (counts.Count > max)
        {
            counts.Remove(counts.Keys.First());
        }
    }
}
