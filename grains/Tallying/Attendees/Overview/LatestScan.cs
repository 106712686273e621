namespace Actors.Tallying.Attendees;

/// <summary>An item in the feed of a campaign's latest scans.</summary>
/// <param name="Name">The attendee's name, or null if the scanned code is not a ticket of this campaign.</param>
/// <param name="ReaderName">The name of the reader, or an empty string for a staff action.</param>
public sealed record LatestScan(
    Guid EventId,
    Guid Certificate,
    string? Name,
    bool IsErased,
    ScanAnswer Answer,
    string ReaderName,
    DateTimeOffset Time,
    bool IsUndone
);
