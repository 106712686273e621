namespace Actors.TestKit;

/// <summary>Sums the count and conflict changes of log rows, without using the product's counters.</summary>
internal sealed class AdmissionTotals
{
    private readonly List<CountChange> _counts = [];

    /// <summary>The reason of each open conflict, by the event ID of its entry.</summary>
    public SortedDictionary<Guid, ScanAnswer> Conflicts { get; } = [];

    /// <summary>Returns the conflicts of a fold in the form of <see cref="Conflicts"/>.</summary>
    public static SortedDictionary<Guid, ScanAnswer> GetConflicts(AdmissionFold fold) =>
        new(fold.Conflicts.ToDictionary(conflict => conflict.Key, conflict => conflict.Value.Reason));

    /// <exception cref="InvalidOperationException">A conflict is opened twice, or closed while not open.</exception>
    public void Add(AdmissionChange change)
    {
        if (change.Counts is not null)
        {
            _counts.Add(change.Counts);
        }

        if (change.Conflicts is null)
        {
            return;
        }

        foreach (var id in change.Conflicts.Closed)
        {
            if (!Conflicts.Remove(id))
            {
                throw new InvalidOperationException($"The conflict {id} was closed, but was not open.");
            }
        }

        foreach (var conflict in change.Conflicts.Opened)
        {
            if (!Conflicts.TryAdd(conflict.Entry.EventId, conflict.Reason))
            {
                throw new InvalidOperationException($"The conflict {conflict.Entry.EventId} was opened twice.");
            }
        }
    }

    public (long Inside, int Entries, int Exits) GetCounts(string zone, DateTimeOffset time)
    {
        var changes = _counts.FindAll(change => change.Zone == zone);
        var inside = changes
            .SelectMany(change => change.Inside)
            .Where(stay => stay.Until is null || time < stay.Until)
            .Sum(stay => stay.Count);
        return (inside, changes.Sum(change => change.Entries), changes.Sum(change => change.Exits));
    }
}
