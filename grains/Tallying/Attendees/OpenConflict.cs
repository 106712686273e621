namespace Actors.Tallying;

/// <summary>An unresolved conflict between two scans that admitted the same certificate.</summary>
/// <param name="EventId">The ID of the later scan. Use it to resolve the conflict.</param>
/// <param name="Name">The attendee's name.</param>
/// <param name="ReaderName">The reader that made the later scan.</param>
/// <param name="Time">When the later scan was made.</param>
public sealed record OpenConflict(
    Guid EventId,
    Guid CertificateId,
    string Name,
    string ReaderName,
    DateTimeOffset Time,
    string FirstReaderName,
    DateTimeOffset FirstTime
);
