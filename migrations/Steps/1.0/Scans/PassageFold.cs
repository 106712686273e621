namespace Actors.Migrations.Scans;

/// <summary>
/// Derives a certificate's state and conflicts in the main zone as 1.0 did: from its entries and exits in the order of
/// their times, whenever they arrived.
/// </summary>
internal sealed class PassageFold
{
    private static readonly Comparer<LoggedScan> s_byTime = Comparer<LoggedScan>.Create(
        (first, second) => (first.Time, first.Id).CompareTo((second.Time, second.Id))
    );

    private readonly SortedSet<LoggedScan> _passages = new(s_byTime);
    private Dictionary<Guid, EntryConflict> _conflicts = [];

    /// <summary>The state, as a list with the main zone. It is empty while there is no passage.</summary>
    public ZoneVisit[] Zones { get; private set; } = [];

    public ScanCounts Counts { get; private set; }

    /// <summary>Returns whether a scan is an entry or exit that has not been undone.</summary>
    public bool Contains(LoggedScan scan) => _passages.Contains(scan);

    /// <returns>The conflicts that the scan opens and closes, or null if there are none.</returns>
    public ConflictChange? Apply(LoggedScan scan)
    {
        var isAdded = scan is { IsPassage: true, Zone: null or LoggedScan.MainZone } && _passages.Add(scan);
        var isRemoved = scan.Type == ScanType.Undo && _passages.RemoveWhere(scan.Undoes) > 0;
        if (!isAdded && !isRemoved)
        {
            return null;
        }

        var before = _conflicts;
        Fold();
        EntryConflict[] opened = [.. _conflicts.Values.Where(conflict => !before.ContainsKey(conflict.Entry.EventId))];
        Guid[] closed = [.. before.Keys.Where(id => !_conflicts.ContainsKey(id))];
        return opened.Length + closed.Length == 0 ? null : new(opened, closed);
    }

    private void Fold()
    {
        _conflicts = [];
        var entries = 0;
        var exits = 0;
        LoggedScan? lastEntry = null;
        LoggedScan? lastExit = null;
        LoggedScan? checkIn = null;
        foreach (var passage in _passages)
        {
            if (passage.Type == ScanType.Exit)
            {
                exits += passage.Answer == ScanAnswer.Left ? 1 : 0;
                lastExit = passage;
                checkIn = null;
            }
            else
            {
                AddConflict(passage, checkIn);
                entries++;
                lastEntry = passage;
                checkIn ??= passage;
            }
        }

        var earlierEntry = checkIn == lastEntry ? null : checkIn;
        var visit = new ZoneVisit(
            LoggedScan.MainZone,
            entries,
            exits,
            ToPassage(lastEntry),
            ToPassage(lastExit),
            ToPassage(earlierEntry)
        );
        Zones = _passages.Count == 0 ? [] : [visit];
        Counts = new(entries, exits, Inside: checkIn is null ? 0 : 1);
    }

    /// <param name="checkIn">The entry by which the attendee is already inside, or null.</param>
    private void AddConflict(LoggedScan entry, LoggedScan? checkIn)
    {
        if (entry.Objection is { } objection)
        {
            _conflicts[entry.Id] = new(ToFirstScan(entry), LoggedScan.MainZone, objection, Earlier: null);
        }
        else if (checkIn is not null)
        {
            _conflicts[entry.Id] = new(
                ToFirstScan(entry),
                LoggedScan.MainZone,
                ScanAnswer.Duplicate,
                ToFirstScan(checkIn)
            );
        }
    }

    private static FirstScan ToFirstScan(LoggedScan scan) => new(scan.Id, scan.Reader, scan.ReaderName, scan.Time);

    private static Passage? ToPassage(LoggedScan? scan) =>
        scan is null
            ? null
            : new(scan.Id, scan.Time, scan.Reader, scan.ReaderName, scan.Type == ScanType.Entry ? scan.DayEnd : null);
}
