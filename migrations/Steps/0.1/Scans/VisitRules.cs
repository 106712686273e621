namespace Actors.Migrations.FirstFormat;

/// <summary>How the first format and 0.1 decided the scans of a valid certificate.</summary>
internal static class VisitRules
{
    private const int MaxDisplacements = 32;
    private const int MaxPast = 8;

    public static Decision Decide(Visit visit, OldScan scan) =>
        scan.Type switch
        {
            ScanType.Exit => Leave(visit, scan),
            ScanType.Undo => Undo(visit, scan),
            _ => Enter(visit, scan),
        };

    /// <summary>Returns the decision on a scan that has already changed the state, or else null.</summary>
    public static Decision? Recall(Visit visit, Guid scan)
    {
        if (visit.First is not null && visit.OpenedBy == scan)
        {
            return new(Outcome.First, visit, visit.First);
        }

        if (visit.Displacements.Find(displacement => displacement.Winner == scan) is { } won)
        {
            return new(Outcome.Duplicate, visit, visit.First ?? visit.Closed.LastOrDefault()?.First, won.Displaced);
        }

        if (visit.Closed.Find(stay => stay.OpenedBy == scan || stay.ClosedBy == scan) is { } past)
        {
            return new(past.OpenedBy == scan ? Outcome.First : Outcome.Left, visit, past.First);
        }

        return visit.Undone.Find(undo => undo.EventId == scan) is { } undone
            ? new(undone.Outcome, visit, visit.First)
            : null;
    }

    private static Decision Enter(Visit visit, OldScan scan)
    {
        if (visit.Closed.Find(stay => scan.Time <= stay.ClosedAt) is { } past)
        {
            return new(Outcome.Duplicate, visit, past.First);
        }

        if (visit.First is not { } first)
        {
            return new(Outcome.First, visit with { First = scan.Entry, OpenedBy = scan.Id }, scan.Entry);
        }

        if ((scan.Time, scan.Id).CompareTo((first.Time, first.EventId)) >= 0)
        {
            return new(Outcome.Duplicate, visit, first);
        }

        var displaced = visit with
        {
            First = scan.Entry,
            Displacements = [.. visit.Displacements.TakeLast(MaxDisplacements - 1), new(scan.Id, first)],
        };
        return new(Outcome.Duplicate, displaced, scan.Entry, first);
    }

    private static Decision Leave(Visit visit, OldScan scan)
    {
        if (visit.First is not { } first || scan.Time < first.Time)
        {
            return new(Outcome.Absent, visit);
        }

        var left = visit with
        {
            First = null,
            OpenedBy = Guid.Empty,
            Closed = [.. visit.Closed.TakeLast(MaxPast - 1), new(visit.OpenedBy, first, scan.Id, scan.Time)],
        };
        return new(Outcome.Left, left, first);
    }

    private static Decision Undo(Visit visit, OldScan undo)
    {
        var target = undo.Related;
        var others = visit.Displacements.FindAll(displacement => displacement.Displaced.EventId != target);
        if (others.Count < visit.Displacements.Count)
        {
            return Change(Outcome.Unchanged, visit with { Displacements = others });
        }

        if (visit.First is { } first)
        {
            if (first.EventId != target)
            {
                return new(Outcome.Unchanged, visit, first);
            }

            return others.Find(displacement => displacement.Winner == target) is { } won
                ? Change(Outcome.Unchanged, visit with { First = won.Displaced })
                : Change(Outcome.Undone, visit with { First = null, OpenedBy = Guid.Empty });
        }

        return visit.Closed is [.. var earlier, var last] && last.ClosedBy == target
            ? Change(Outcome.Reinstated, visit with { First = last.First, OpenedBy = last.OpenedBy, Closed = earlier })
            : new(Outcome.Unchanged, visit);

        Decision Change(Outcome outcome, Visit next) =>
            new(
                outcome,
                next with
                {
                    Undone = [.. next.Undone.TakeLast(MaxPast - 1), new(undo.Id, outcome)],
                },
                next.First
            );
    }
}

/// <summary>What 0.1 stores with a scan.</summary>
/// <param name="Visit">The state after it, or null for a code that the reader refused by itself.</param>
/// <param name="First">The scan that counts as the first of its stay.</param>
/// <param name="Displaced">The scan whose place it took.</param>
internal sealed record Decision(Outcome Outcome, Visit? Visit, Entry? First = null, Entry? Displaced = null);
