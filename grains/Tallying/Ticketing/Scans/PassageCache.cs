namespace Actors.Tallying.Ticketing;

/// <summary>Keeps one certificate's passages in its grain after the first late scan or undo, if there are few.</summary>
/// <remarks>
/// Late scans come in bursts when offline doors synchronise. Reading a short history once is much cheaper than querying
/// the neighbours of each scan. A long history is never loaded, so the cost of a scan stays bounded.
/// </remarks>
internal sealed class PassageCache(PassageStore store) : IPassageReader
{
    private const int MaxPassagesPerZone = 512;

    /// <summary>The passages of each zone that has been read, in order. Null stands for a history that is too long.</summary>
    private Dictionary<string, List<Scan>?>? _zones;
    private AdmissionState _state = AdmissionState.Empty;
    private int _sequenceNumber;

    /// <summary>Prepares the cache for the next scan. It is cleared if it does not reflect the given rows.</summary>
    public void Validate(StoredCertificate stored)
    {
        if (stored.LastSequenceNumber != _sequenceNumber)
        {
            _zones = null;
        }

        _sequenceNumber = stored.LastSequenceNumber;
        _state = stored.State;
    }

    /// <summary>Applies the row of the scan that was decided after <see cref="Validate"/>, once it is stored.</summary>
    public void Apply(TallyRow row)
    {
        _sequenceNumber = row.SequenceNumber!.Value;
        if (
            row.Counts is null
            || row.Scan.Type == TallyEventType.Amend
            || _zones?.GetValueOrDefault(row.Counts.Zone) is not { } passages
        )
        {
            return;
        }

        if (row.Scan.Type == TallyEventType.Undo)
        {
            passages.RemoveAll(passage => passage.EventId == row.Scan.RelatedEventId);
        }
        else if (passages.Count < MaxPassagesPerZone)
        {
            passages.Insert(passages.FindLastIndex(passage => IsBefore(passage, row.Scan)) + 1, row.Scan);
        }
        else
        {
            _zones[row.Counts.Zone] = null;
        }
    }

    public Task<bool> IsUndoneAsync(Guid certificate, Scan passage) => store.IsUndoneAsync(certificate, passage);

    public Task<IReadOnlyList<Scan>> ReadAmendmentsAsync(IEnumerable<Guid> entries) =>
        store.ReadAmendmentsAsync(entries);

    public async Task<IReadOnlyList<Scan>> ReadAroundAsync(Guid certificate, Scan passage, int limit)
    {
        _zones ??= new(StringComparer.Ordinal);
        if (!_zones.TryGetValue(passage.ZoneId, out var passages))
        {
            passages = await ReadIfShortAsync(certificate, passage.ZoneId);
            _zones[passage.ZoneId] = passages;
        }

        return passages is null
            ? await store.ReadAroundAsync(certificate, passage, limit)
            : SelectAround(passages, passage, limit);
    }

    /// <summary>Selects from an ordered list what <see cref="IPassageReader.ReadAroundAsync"/> returns.</summary>
    private static List<Scan> SelectAround(List<Scan> passages, Scan passage, int limit)
    {
        var entries = passages.FindAll(other => other.Type == TallyEventType.Seen && other.EventId != passage.EventId);
        var exits = passages.FindAll(other => other.Type == TallyEventType.Exit && other.EventId != passage.EventId);
        var lastExit = exits.LastOrDefault();
        Scan?[] selected =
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
        return [.. selected.OfType<Scan>().DistinctBy(scan => scan.EventId)];
    }

    private async Task<List<Scan>?> ReadIfShortAsync(Guid certificate, string zone)
    {
        var visit = _state.GetVisit(zone);
        if (visit.Entries + visit.Exits > MaxPassagesPerZone)
        {
            return null;
        }

        // The state does not count exits that were answered with "absent", so the history can still be too long.
        var passages = await store.ReadPassagesAsync(certificate, zone, MaxPassagesPerZone + 1);
        return passages.Length > MaxPassagesPerZone ? null : [.. passages.OrderBy(scan => (scan.Time, scan.EventId))];
    }

    private static bool IsBefore(Scan first, Scan second) =>
        (first.Time, first.EventId).CompareTo((second.Time, second.EventId)) < 0;
}
