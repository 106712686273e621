namespace Actors.Tallying;

/// <summary>Which scan of a certificate is the first of a stay, and when a stay ends: pure functions of what is stored.</summary>
internal static class VisitRules
{
    /// <summary>An undo frees a certificate as an exit does, so entry readers get only enough for mistakes.</summary>
    private const int MaxEntryReaderUndos = 2;

    /// <summary>Decides a scan, an exit, an undo or a resolve.</summary>
    /// <param name="certificate">What the certificate says, or null when there is none.</param>
    public static VisitDecision Decide(CertificateInfo? certificate, VisitState visit, Scan scan)
    {
        if (RepeatedAnswer(visit, scan.EventId) is { } repeated)
        {
            return new(repeated, Next: null);
        }

        return scan.Type switch
        {
            _ when certificate is null => Same(ScanOutcome.Unknown),
            _ when certificate.Campaign != scan.Campaign => Same(ScanOutcome.Foreign),
            // an exit that is dated to before its reader became an entry reader must not end a later entry
            TallyEventType.Exit when scan.EntryOnly && scan.Time < visit.LatestDisplacedAt => Same(ScanOutcome.Absent),
            TallyEventType.Exit => Leave(visit, scan),
            TallyEventType.Undo => Undo(visit, scan),
            TallyEventType.Resolve => Same(scan.RelatedEventId is null ? ScanOutcome.Unknown : ScanOutcome.Resolved),
            // a revoked certificate opens nothing, whenever it was scanned
            _ when certificate.Revoked || visit.Revoked => Same(ScanOutcome.Revoked),
            // validity is judged at the time of the scan, so that what was valid at an offline door stays so
            _ when scan.Time >= certificate.ValidityEnd => Same(ScanOutcome.Expired),
            _ when scan.Time < certificate.ValidityStart => Same(ScanOutcome.Early),
            _ => Enter(visit, scan),
        };
    }

    /// <summary>Whether a decision lets in somebody who had left, by the state that is stored with it.</summary>
    public static bool IsReturn(ScanDecision decision, VisitState? visit) =>
        decision.Outcome == ScanOutcome.First && visit?.Closed.Count > 0;

    /// <summary>Whether this is an entry reader's undo that would change the state once too often.</summary>
    public static bool ExceedsUndoLimit(VisitState visit, Scan scan) =>
        scan is { Type: TallyEventType.Undo, EntryOnly: true }
        && visit.EntryReaderUndos >= MaxEntryReaderUndos
        && Undo(visit, scan).Next is not null;

    private static VisitDecision Same(ScanOutcome outcome, FirstScan? first = null) =>
        new(new ScanDecision(outcome, first, Displaced: null), Next: null);

    private static VisitDecision Enter(VisitState visit, Scan scan)
    {
        if (visit.Closed.Find(closed => scan.Time <= closed.ClosedAt) is { } past)
        {
            // made before an exit and told after it: of a stay that is over
            return Same(ScanOutcome.Duplicate, past.First);
        }

        var candidate = new FirstScan(scan.EventId, scan.ReaderId, scan.ReaderName, scan.Time);
        if (visit.First is not { } first)
        {
            return new(
                new ScanDecision(ScanOutcome.First, candidate, Displaced: null),
                visit with
                {
                    First = candidate,
                    OpenedBy = scan.EventId,
                }
            );
        }

        // at the same time by uuid, in the order of its text
        return (candidate.Time, candidate.EventId).CompareTo((first.Time, first.EventId)) >= 0
            ? Same(ScanOutcome.Duplicate, first)
            : new(
                new ScanDecision(ScanOutcome.Duplicate, candidate, first),
                visit with
                {
                    First = candidate,
                    LatestDisplacedAt = visit.LatestDisplacedAt > first.Time ? visit.LatestDisplacedAt : first.Time,
                    Displacements =
                    [
                        .. visit.Displacements.TakeLast(VisitState.MaxDisplacements - 1),
                        new Displacement(scan.EventId, first),
                    ],
                }
            );
    }

    /// <summary>Who is inside may always leave, with a certificate that ran out or was revoked meanwhile, too.</summary>
    private static VisitDecision Leave(VisitState visit, Scan scan) =>
        visit.First is not { } first || scan.Time < first.Time
            ? Same(ScanOutcome.Absent)
            : new(
                new ScanDecision(ScanOutcome.Left, first, Displaced: null),
                visit with
                {
                    First = null,
                    OpenedBy = Guid.Empty,
                    Closed =
                    [
                        .. visit.Closed.TakeLast(VisitState.MaxHistoryEntries - 1),
                        new ClosedVisit(visit.OpenedBy, first, scan.EventId, scan.Time),
                    ],
                }
            );

    /// <summary>Only what counts now changes; the row of the undo itself is the trail of the rest.</summary>
    private static VisitDecision Undo(VisitState visit, Scan undo)
    {
        if (undo.RelatedEventId is not { } target)
        {
            return Same(ScanOutcome.Unknown);
        }

        if (visit.Displacements.Exists(displacement => displacement.Displaced.EventId == target))
        {
            // it had lost its place; now it does not get it back either
            return Answer(visit with { Displacements = WithoutDisplaced(visit, target) }, ScanOutcome.Unchanged);
        }

        if (visit.First is { } first)
        {
            // the scan whose place it had taken gets it back; when there is none, nobody was seen
            return first.EventId != target ? Same(ScanOutcome.Unchanged, first)
                : visit.Displacements.Find(other => other.Winner == target) is { Displaced: var before }
                    ? Answer(visit with { First = before }, ScanOutcome.Unchanged)
                : Answer(visit with { First = null, OpenedBy = Guid.Empty }, ScanOutcome.Undone);
        }

        return visit.Closed is [.. var others, var last] && last.ClosedBy == target
            ? Answer(
                visit with
                {
                    First = last.First,
                    OpenedBy = last.OpenedBy,
                    Closed = others,
                },
                ScanOutcome.Reinstated
            )
            : Same(ScanOutcome.Unchanged);

        VisitDecision Answer(VisitState next, ScanOutcome outcome) =>
            new(
                new ScanDecision(outcome, next.First, Displaced: null),
                next with
                {
                    Undone =
                    [
                        .. next.Undone.TakeLast(VisitState.MaxHistoryEntries - 1),
                        new UndoResult(undo.EventId, outcome),
                    ],
                    EntryReaderUndos = next.EntryReaderUndos + (undo.EntryOnly ? 1 : 0),
                }
            );
    }

    /// <summary>Removes a displaced scan from the chain, and keeps the scan that it had displaced itself.</summary>
    private static List<Displacement> WithoutDisplaced(VisitState visit, Guid removed)
    {
        var predecessor = visit.Displacements.Find(link => link.Winner == removed)?.Displaced;
        if (predecessor is null)
        {
            return visit.Displacements.FindAll(link => link.Displaced.EventId != removed);
        }

        return visit
            .Displacements.FindAll(link => link.Winner != removed)
            .ConvertAll(link => link.Displaced.EventId == removed ? link with { Displaced = predecessor } : link);
    }

    /// <summary>The old answer of an event that changed something; other events can be decided anew.</summary>
    private static ScanDecision? RepeatedAnswer(VisitState visit, Guid eventId)
    {
        if (visit.First is not null && eventId == visit.OpenedBy)
        {
            return new ScanDecision(ScanOutcome.First, visit.First, Displaced: null);
        }

        if (visit.Displacements.Find(displacement => displacement.Winner == eventId) is { } displacement)
        {
            return new ScanDecision(
                ScanOutcome.Duplicate,
                visit.First ?? visit.Closed.LastOrDefault()?.First,
                displacement.Displaced
            );
        }

        if (visit.Closed.Find(closed => closed.OpenedBy == eventId || closed.ClosedBy == eventId) is { } past)
        {
            return new ScanDecision(
                past.OpenedBy == eventId ? ScanOutcome.First : ScanOutcome.Left,
                past.First,
                Displaced: null
            );
        }

        return visit.Undone.Find(undo => undo.EventId == eventId) is { } undone
            ? new ScanDecision(undone.Outcome, visit.First, Displaced: null)
            : null;
    }
}
