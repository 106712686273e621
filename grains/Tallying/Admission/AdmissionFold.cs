namespace Actors.Tallying.Admission;

/// <summary>
/// The check-in state and the conflicts that follow from a set of events. This is their definition: the order of
/// delivery and repeated events do not matter.
/// </summary>
/// <param name="Conflicts">The conflicts, by the event ID of the entry that should have been refused.</param>
public sealed record AdmissionFold(AdmissionState State, IReadOnlyDictionary<Guid, EntryConflict> Conflicts)
{
    /// <summary>Computes the state of one certificate from its events.</summary>
    public static AdmissionFold Create(IReadOnlyCollection<Scan> events)
    {
        var state = AdmissionState.Empty;
        var conflicts = new Dictionary<Guid, EntryConflict>();
        foreach (var zone in GetPassages(events).GroupBy(passage => passage.ZoneId))
        {
            var visit = new ZoneVisit(zone.Key);
            foreach (var passage in zone)
            {
                if (FindConflict(visit, passage) is { } conflict)
                {
                    conflicts.Add(passage.EventId, conflict);
                }

                visit = visit.Append(passage);
            }

            state = state.WithVisit(visit);
        }

        return new AdmissionFold(state, conflicts);
    }

    /// <summary>Returns the admitted entries and the exits that were not undone, ordered by time and ID.</summary>
    /// <remarks>An entry has the terms of its latest amendment.</remarks>
    public static IEnumerable<Scan> GetPassages(IReadOnlyCollection<Scan> events)
    {
        var undos = events.Where(scan => scan.Type == TallyEventType.Undo).ToLookup(undo => undo.RelatedEventId);
        var amendments = events
            .Where(scan => scan.Type == TallyEventType.Amend)
            .ToLookup(amendment => amendment.RelatedEventId);
        return events
            .Where(scan => scan.IsPassage && !undos[scan.EventId].Any(undo => undo.Undoes(scan)))
            .DistinctBy(passage => passage.EventId)
            .Select(passage => Amend(passage, amendments[passage.EventId]))
            .OrderBy(passage => (passage.Time, passage.EventId));
    }

    /// <summary>Returns an entry with the terms of the latest of its amendments.</summary>
    internal static Scan Amend(Scan entry, IEnumerable<Scan> amendments) =>
        amendments.MaxBy(amendment => (amendment.Time, amendment.EventId)) is { } latest
            ? entry with
            {
                Terms = latest.Terms,
            }
            : entry;

    /// <summary>Returns the conflict of a passage that directly follows the given state, or null.</summary>
    internal static EntryConflict? FindConflict(ZoneVisit visit, Scan passage)
    {
        if (passage.Type != TallyEventType.Seen || AdmissionRules.FindFault(visit, passage) is not { } reason)
        {
            return null;
        }

        var earlier = reason == ScanAnswer.Duplicate ? visit.GetFirstScan(passage.Terms!.Policy) : null;
        return new EntryConflict(Passage.From(passage).ToFirstScan(), passage.ZoneId, reason, earlier);
    }
}
