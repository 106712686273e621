namespace Actors.Tallying.Admission;

/// <summary>
/// Applies one event to a certificate's state, with the same result as an <see cref="AdmissionFold"/> of all its events.
/// A scan that arrives in order needs no read. A late scan or an undo reads a bounded number of rows.
/// </summary>
/// <param name="highestLimit">See <see cref="PassRules.GetHighestLimit"/>.</param>
internal sealed class AdmissionLedger(IPassageReader passages, Guid certificate, int highestLimit)
{
    /// <summary>Applies a scan that has its answer.</summary>
    public async ValueTask<AdmissionChange> AddAsync(AdmissionState state, Scan scan)
    {
        if (!scan.IsPassage || (state.HasEarlyUndo && await passages.IsUndoneAsync(certificate, scan)))
        {
            return new AdmissionChange(state);
        }

        var visit = state.GetVisit(scan.ZoneId);
        if (visit.Last is { } last && !last.IsBefore(Passage.From(scan)))
        {
            return await RefoldAsync(state, scan, isRemoval: false);
        }

        var next = visit.Append(scan);
        var conflicts = AdmissionFold.FindConflict(visit, scan) is { } conflict
            ? new ConflictChange([conflict], [])
            : null;
        return new AdmissionChange(state.WithVisit(next), CountChanges.Between(visit, next), conflicts, visit);
    }

    /// <summary>Applies an undo.</summary>
    /// <param name="target">The event that the undo refers to, or null if it has not arrived.</param>
    public async ValueTask<AdmissionChange> UndoAsync(AdmissionState state, Scan undo, Scan? target)
    {
        if (target is null)
        {
            return new AdmissionChange(state with { HasEarlyUndo = true });
        }

        if (!target.IsPassage || !undo.Undoes(target) || await passages.IsUndoneAsync(certificate, target))
        {
            return new AdmissionChange(state);
        }

        var change = await RefoldAsync(state, target, isRemoval: true);
        return change with { Counts = change.Counts! with { PassageTime = target.Time } };
    }

    /// <summary>Applies an amendment of a zone's last entry. No entry follows it, so no conflict changes.</summary>
    public static AdmissionChange Amend(AdmissionState state, Scan amendment)
    {
        var visit = state.GetVisit(amendment.ZoneId);
        if (visit.LastEntry is not { } entry || entry.Id != amendment.RelatedEventId)
        {
            throw new ArgumentException("Only the last entry can be amended.", nameof(amendment));
        }

        var terms = amendment.Terms!;
        var next = visit with { LastEntry = entry with { Until = terms.Until, IsCleared = terms.IsCleared } };
        return new AdmissionChange(
            state.WithVisit(next) with
            {
                HasAmendments = true,
            },
            CountChanges.Between(visit, next)
        );
    }

    /// <summary>Folds a passage's neighbours with and without it. The difference is the effect of the passage.</summary>
    private async Task<AdmissionChange> RefoldAsync(AdmissionState state, Scan passage, bool isRemoval)
    {
        var zone = passage.ZoneId;
        var limit = Math.Max(highestLimit, passage.Terms?.Max ?? 1);
        var neighbours = await passages.ReadAroundAsync(certificate, passage, limit);
        if (state.HasAmendments)
        {
            var ids = neighbours.Append(passage).Select(scan => scan.EventId);
            var amendments = (await passages.ReadAmendmentsAsync(ids)).ToLookup(scan => scan.RelatedEventId);
            neighbours = [.. neighbours.Select(other => AdmissionFold.Amend(other, amendments[other.EventId]))];
            passage = AdmissionFold.Amend(passage, amendments[passage.EventId]);
        }

        var without = AdmissionFold.Create(neighbours);
        var with = AdmissionFold.Create([.. neighbours, passage]);
        var from = isRemoval ? with : without;
        var to = isRemoval ? without : with;

        // The neighbours include the latest passages, but not all of them. Only the totals need the stored state.
        var visit = state.GetVisit(zone);
        var partialFrom = from.State.GetVisit(zone);
        var partialTo = to.State.GetVisit(zone);
        var next = partialTo with
        {
            Entries = visit.Entries + partialTo.Entries - partialFrom.Entries,
            Exits = visit.Exits + partialTo.Exits - partialFrom.Exits,
        };

        var position = Passage.From(passage);
        var preceding = AdmissionFold.Create([.. neighbours.Where(other => Passage.From(other).IsBefore(position))]);
        return new AdmissionChange(
            state.WithVisit(next),
            CountChanges.Between(visit, next),
            CompareConflicts(from, to),
            preceding.State.GetVisit(zone)
        );
    }

    private static ConflictChange? CompareConflicts(AdmissionFold from, AdmissionFold to)
    {
        ImmutableArray<EntryConflict> opened =
        [
            .. to.Conflicts.Values.Where(conflict => !from.Conflicts.ContainsKey(conflict.Entry.EventId)),
        ];
        ImmutableArray<Guid> closed = [.. from.Conflicts.Keys.Where(id => !to.Conflicts.ContainsKey(id))];
        return opened.IsEmpty && closed.IsEmpty ? null : new ConflictChange(opened, closed);
    }
}
