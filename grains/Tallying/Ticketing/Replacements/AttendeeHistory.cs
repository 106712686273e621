namespace Actors.Tallying.Ticketing;

/// <summary>The log rows of an attendee's certificates, and what follows from them.</summary>
/// <remarks>
/// When a certificate is replaced, each passage is copied to the replacement and then undone on the old certificate.
/// From the moment that the copy exists, it stands for the original.
/// </remarks>
public sealed class AttendeeHistory
{
    private readonly IReadOnlyList<TallyRow> _rows;
    private readonly Dictionary<Guid, TallyRow> _rowsById = [];
    private readonly Dictionary<Guid, TallyRow> _copiesByOriginal = [];
    private readonly Dictionary<Guid, Guid> _originalsByCopy = [];

    /// <summary>The passages that were not undone, with their amended terms.</summary>
    private readonly Dictionary<Guid, Scan> _passages;

    /// <param name="rows">The rows in log order.</param>
    public AttendeeHistory(IReadOnlyList<TallyRow> rows)
    {
        _rows = rows;
        foreach (var row in rows)
        {
            if (IsCopy(row.Scan) && row.Scan.RelatedEventId is { } original && _rowsById.ContainsKey(original))
            {
                _copiesByOriginal[original] = row;
                _originalsByCopy[row.Scan.EventId] = original;
            }

            _rowsById[row.Scan.EventId] = row;
        }

        _passages = rows.GroupBy(row => row.Certificate, row => row.Scan)
            .SelectMany(scans => AdmissionFold.GetPassages([.. scans]))
            .ToDictionary(passage => passage.EventId);
    }

    internal static AttendeeHistory Empty { get; } = new([]);

    /// <summary>Returns whether a scan is an entry or exit that was copied from a replaced certificate.</summary>
    public static bool IsCopy(Scan scan) => scan is { IsPassage: true, RelatedEventId: not null };

    /// <summary>Returns whether a scan is a passage that was neither undone nor moved to a replacement.</summary>
    public bool IsLive(Scan scan) => _passages.ContainsKey(scan.EventId) && !IsMoved(scan.EventId);

    /// <summary>Returns whether a scan is a passage that was undone, other than to move it to a replacement.</summary>
    public bool IsUndone(Scan scan) => scan.IsPassage && !_passages.ContainsKey(scan.EventId) && !IsMoved(scan.EventId);

    /// <summary>Returns whether a scan has been copied to a replacement certificate.</summary>
    public bool IsMoved(Guid eventId) => _copiesByOriginal.ContainsKey(eventId);

    /// <summary>Returns the row of an event or, if it was moved, of its newest copy. Null for an unknown ID.</summary>
    public TallyRow? FindCurrentRow(Guid eventId)
    {
        while (_copiesByOriginal.TryGetValue(eventId, out var copy))
        {
            eventId = copy.Scan.EventId;
        }

        return _rowsById.GetValueOrDefault(eventId);
    }

    /// <summary>Returns whether a reader checked this very certificate in or out, and that was not undone.</summary>
    /// <remarks>An exit of an attendee who was not inside checks nothing out.</remarks>
    public bool HasPassageAt(Guid certificate, Guid reader) =>
        _rows
            .Where(row => row.Certificate == certificate && row.Scan.ReaderId == reader)
            .Where(row => IsLive(row.Scan) && !IsCopy(row.Scan))
            .Any(row => row.Scan.Type == TallyEventType.Seen || row.Decision.Effect == ScanEffect.CheckedOut);

    /// <summary>
    /// Returns the rows of one holder of a transferred ticket. The passages that the holder's certificates took over
    /// from other holders are left out, with the events that refer to them.
    /// </summary>
    /// <param name="certificates">The holder's certificates.</param>
    internal IEnumerable<TallyRow> GetHoldersRows(IReadOnlySet<Guid> certificates)
    {
        var rows = _rows.Where(row => certificates.Contains(row.Certificate)).ToList();
        var inherited = rows.Where(row => IsCopy(row.Scan))
            .Select(row => row.Scan.EventId)
            .Where(copy => !certificates.Contains(GetScannedCertificate(copy)))
            .ToHashSet();
        return rows.Where(row => !inherited.Contains(row.Scan.EventId))
            .Where(row => row.Scan.RelatedEventId is not { } related || !inherited.Contains(related));
    }

    /// <summary>Returns the check-in state of one of the certificates.</summary>
    internal AdmissionState GetState(Guid certificate) =>
        _rows.Where(row => row.Certificate == certificate).MaxBy(row => row.SequenceNumber)?.State
        ?? AdmissionState.Empty;

    /// <summary>
    /// Returns the entries that count for the attendee. An entry with a certificate that had already been revoked and
    /// is now replaced does not count, because another person may have found that certificate.
    /// </summary>
    /// <param name="current">The attendee's current certificate.</param>
    internal IEnumerable<AttendeeEntry> GetEntries(Guid current) =>
        GetPassages(current).Where(scan => scan.Type == TallyEventType.Seen).Select(AttendeeEntry.From);

    /// <summary>Counts the entries to a zone that are still to be copied to the current certificate.</summary>
    internal int CountUnmovedEntries(Guid current, string zone) =>
        GetEntries(current).Count(entry => entry.Zone == zone && _rowsById[entry.Scan.EventId].Certificate != current);

    /// <summary>Returns the scans of <see cref="GetEntries"/>, and the exits.</summary>
    internal IEnumerable<Scan> GetPassages(Guid current) =>
        _rows
            .Where(row => IsLive(row.Scan))
            .Where(row => row.Certificate == current || row.Scan.Terms?.Objection != ScanAnswer.Revoked)
            .Select(row => _passages[row.Scan.EventId]);

    /// <summary>Returns the certificate that was shown for a passage, or an empty UUID if it is unknown.</summary>
    internal Guid GetScannedCertificate(Guid eventId)
    {
        // Retention can delete the original of a copy.
        var oldest = _rowsById[GetIdAndOriginals(eventId).Last()];
        return IsCopy(oldest.Scan) ? Guid.Empty : oldest.Certificate;
    }

    /// <summary>Returns the open and the resolved conflicts of all the certificates.</summary>
    internal IEnumerable<ConflictInfo> GetConflicts()
    {
        var resolutions = _rows
            .Where(row => row.Decision.Effect == ScanEffect.ConflictResolved)
            .ToLookup(row => row.Scan.RelatedEventId, row => (DateTimeOffset?)row.Scan.Time);
        foreach (var scans in _rows.GroupBy(row => row.Certificate, row => row.Scan))
        {
            var conflicts = AdmissionFold.Create([.. scans]).Conflicts.Values;
            foreach (var conflict in conflicts.Where(found => !IsMoved(found.Entry.EventId)))
            {
                var resolvedAt = GetIdAndOriginals(conflict.Entry.EventId).SelectMany(id => resolutions[id]).Min();
                yield return ToConflictInfo(scans.Key, conflict, resolvedAt);
            }
        }
    }

    internal static ConflictInfo ToConflictInfo(Guid certificate, EntryConflict conflict, DateTimeOffset? resolvedAt) =>
        new(
            certificate,
            conflict.Earlier ?? conflict.Entry,
            conflict.Entry,
            resolvedAt,
            conflict.Reason,
            conflict.Zone
        );

    private IEnumerable<Guid> GetIdAndOriginals(Guid eventId)
    {
        yield return eventId;
        while (_originalsByCopy.TryGetValue(eventId, out var original))
        {
            yield return original;
            eventId = original;
        }
    }
}
