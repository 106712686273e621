namespace Actors.Api.Tallying;

/// <summary>An item in the list of readers.</summary>
/// <param name="ReaderId">The reader's public ID, which is not a credential.</param>
/// <param name="Status">One of unused, online, offline, early, ended or verifying (tallying is disabled).</param>
/// <param name="Unsent">The number of scans queued on the device at its last contact, or null if unknown.</param>
/// <param name="Entries">The number of its scans that admitted an attendee.</param>
public sealed record ReaderLine(
    Guid ReaderId,
    string Name,
    string? Gate,
    string Direction,
    string Status,
    DateTimeOffset? LastSeen,
    int? Unsent,
    long Scans,
    long Entries,
    DateTimeOffset? LastScan
);
