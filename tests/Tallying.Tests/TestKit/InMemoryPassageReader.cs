namespace Actors.TestKit;

/// <summary>Holds a certificate's events, and returns exactly what <see cref="IPassageReader"/> documents.</summary>
internal sealed class InMemoryPassageReader : IPassageReader
{
    public Dictionary<Guid, Scan> Events { get; } = [];

    /// <summary>The number of calls to the methods of <see cref="IPassageReader"/>.</summary>
    public int ReadCount { get; private set; }

    /// <summary>The number of passages that those calls returned.</summary>
    public int ReturnedCount { get; private set; }

    public Task<bool> IsUndoneAsync(Guid certificate, Scan passage)
    {
        ReadCount++;
        return Task.FromResult(Events.Values.Any(scan => scan.Undoes(passage)));
    }

    public Task<IReadOnlyList<Scan>> ReadAroundAsync(Guid certificate, Scan passage, int limit)
    {
        var others = AdmissionFold
            .GetPassages([.. Events.Values.Where(scan => scan.Type != TallyEventType.Amend)])
            .Where(other => other.ZoneId == passage.ZoneId && other.EventId != passage.EventId)
            .ToList();
        var entries = others.FindAll(other => other.Type == TallyEventType.Seen);
        var exits = others.FindAll(other => other.Type == TallyEventType.Exit);
        var lastExit = exits.LastOrDefault();
        Scan?[] candidates =
        [
            entries.FindLast(entry => IsBefore(entry, passage)),
            exits.FindLast(exit => IsBefore(exit, passage)),
            entries.Find(entry => IsBefore(passage, entry)),
            exits.Find(exit => IsBefore(passage, exit)),
            .. entries.Take(limit),
            entries.LastOrDefault(),
            lastExit,
            lastExit is null ? null : entries.Find(entry => IsBefore(lastExit, entry)),
        ];
        var found = candidates.OfType<Scan>().DistinctBy(scan => scan.EventId).ToList();
        ReadCount++;
        ReturnedCount += found.Count;
        return Task.FromResult<IReadOnlyList<Scan>>(found);
    }

    public Task<IReadOnlyList<Scan>> ReadAmendmentsAsync(IEnumerable<Guid> entries)
    {
        ReadCount++;
        var amendments = Events.Values.Where(scan => scan.Type == TallyEventType.Amend);
        return Task.FromResult<IReadOnlyList<Scan>>([
            .. amendments.Where(scan => entries.Contains(scan.RelatedEventId!.Value)),
        ]);
    }

    private static bool IsBefore(Scan first, Scan second) => Passage.From(first).IsBefore(Passage.From(second));
}
