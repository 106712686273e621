namespace Actors.Migrations.FirstFormat;

/// <summary>Finds what 0.1 would have stored with each decided scan of one certificate.</summary>
/// <remarks>
/// The first format logged only the outcome, and kept only the newest state. The states in between come from running
/// its rules again. No outcome changes, and the last scan gets the stored state.
/// </remarks>
internal sealed class LogReplay
{
    /// <summary>
    /// How many scans are tried as the next one. Readers logged their scans after the certificate had decided them, so
    /// the log can have those of concurrent readers in another order than the decisions.
    /// </summary>
    private const int LookAhead = 64;

    private readonly Visit _stored;
    private readonly Dictionary<Guid, Entry> _logged;
    private readonly ILookup<Guid?, Guid?> _displacedBy;
    private Visit _visit;

    /// <param name="log">All rows of the certificate.</param>
    public LogReplay(List<OldScan> log, Visit stored)
    {
        _stored = stored;
        _logged = log.DistinctBy(scan => scan.Id).ToDictionary(scan => scan.Id, scan => scan.Entry);
        _displacedBy = log.Where(row => row.Type == ScanType.Reorder).ToLookup(row => row.Winner, row => row.Related);
        _visit = GetStateBeforeLog();
    }

    /// <param name="scans">The scans that the certificate decided, in the order of the log.</param>
    /// <returns>The decision on each of them.</returns>
    public IEnumerable<Decision> Run(List<OldScan> scans)
    {
        var decisions = new Dictionary<Guid, Decision>();
        var states = new List<Visit>();

        // A reader logged the scans of a sync as they were sent, but had them decided in the order of their times.
        var syncs = scans.GroupBy(scan => (scan.Entry.ReaderId, scan.ReceivedAt));
        var waiting = new LinkedList<OldScan>(
            syncs.SelectMany(sync => sync.OrderBy(scan => (scan.Time, scan.Type, scan.Id)))
        );
        while (waiting.First is { } oldest)
        {
            var next = waiting.Take(LookAhead).FirstOrDefault(scan => TryRepeat(scan) is not null) ?? oldest.Value;
            var decision = TryRepeat(next) ?? Assume(next);
            waiting.Remove(next);
            decisions[next.Id] = decision;
            _visit = decision.Visit!;
            states.Add(waiting.Count == 0 ? _stored : _visit);
        }

        return scans.Zip(states, (scan, state) => decisions[scan.Id] with { Visit = state });
    }

    /// <summary>Returns the part of the stored state that comes from scans that retention has deleted.</summary>
    private Visit GetStateBeforeLog()
    {
        var ended = _stored.Closed.TakeWhile(stay => !_logged.ContainsKey(stay.ClosedBy)).ToList();
        var (openedBy, first) = _stored.Closed.ElementAtOrDefault(ended.Count) is { } next
            ? (next.OpenedBy, next.First)
            : (_stored.OpenedBy, _stored.First);
        var before = Visit.Empty with { Closed = ended };
        return _logged.ContainsKey(openedBy) ? before : before with { OpenedBy = openedBy, First = first };
    }

    /// <summary>Returns the decision on a scan in the current state, if it is the one that was logged.</summary>
    private Decision? TryRepeat(OldScan scan)
    {
        if (scan.Outcome is Outcome.Unknown or Outcome.Foreign or Outcome.Expired or Outcome.Early or Outcome.Revoked)
        {
            return new(scan.Outcome, _visit);
        }

        var decision = VisitRules.Decide(_visit, scan);
        var isSame =
            decision.Outcome == scan.Outcome && decision.Displaced?.EventId == _displacedBy[scan.Id].FirstOrDefault();
        return isSame ? decision : null;
    }

    /// <summary>Explains a scan whose outcome depended on scans that retention has deleted.</summary>
    private Decision Assume(OldScan scan)
    {
        if (scan.Outcome == Outcome.First)
        {
            return new(Outcome.First, _visit with { First = scan.Entry, OpenedBy = scan.Id }, scan.Entry);
        }

        if (FindDisplaced(scan) is { } displaced)
        {
            return new(scan.Outcome, _visit with { First = scan.Entry }, scan.Entry, displaced);
        }

        // 0.1 expects every duplicate to name a first scan.
        var first = _visit.First ?? _stored.First ?? _stored.Closed.LastOrDefault()?.First ?? scan.Entry;
        return new(scan.Outcome, _visit, scan.Outcome == Outcome.Duplicate ? first : null);
    }

    private Entry? FindDisplaced(OldScan winner) =>
        _displacedBy[winner.Id].FirstOrDefault() is { } id
            ? _logged.GetValueOrDefault(id) ?? _stored.Displacements.Find(other => other.Winner == winner.Id)?.Displaced
            : null;
}
