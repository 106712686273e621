namespace Actors.Tallying.Attendees;

/// <summary>
/// An entry that was admitted although it should have been refused, and that staff have not resolved.
/// </summary>
/// <param name="EventId">The ID of the entry. Use it to resolve the conflict.</param>
/// <param name="CertificateId">The attendee's current certificate.</param>
/// <param name="Name">The name of the person whose code was scanned, who may have transferred the ticket since.</param>
/// <param name="FirstReaderName">For a duplicate, the reader of the earlier entry. Otherwise the entry's own.</param>
/// <param name="FirstTime">For a duplicate, the time of the earlier entry. Otherwise the entry's own.</param>
/// <param name="Reason">The refusal that the entry should have received.</param>
public sealed record OpenConflict(
    Guid EventId,
    Guid CertificateId,
    string Name,
    string ReaderName,
    DateTimeOffset Time,
    string FirstReaderName,
    DateTimeOffset FirstTime,
    ScanAnswer Reason,
    string Zone
);
