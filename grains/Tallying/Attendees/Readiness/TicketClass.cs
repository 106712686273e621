namespace Actors.Tallying.Attendees;

/// <summary>The tickets that have the same type and validity, and so get the same answers at the door.</summary>
/// <param name="ValidFrom">The start of their own validity, or the Unix epoch.</param>
/// <param name="ValidUntil">The exclusive end of their own validity, or the latest possible time.</param>
/// <param name="IsForSession">Whether a session sets their validity.</param>
public sealed record TicketClass(
    string? Type,
    DateTimeOffset ValidFrom,
    DateTimeOffset ValidUntil,
    int Count,
    bool IsForSession = false
);
