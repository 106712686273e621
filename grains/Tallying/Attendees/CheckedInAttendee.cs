namespace Actors.Tallying;

/// <summary>A row of the attendance export.</summary>
/// <param name="Uuid">The UUID of the attendee's certificate.</param>
/// <param name="Status"><c>inside</c>, <c>left</c> or <c>revoked</c>.</param>
/// <param name="Gate">The gate of the first check-in, or null.</param>
public sealed record CheckedInAttendee(
    Guid Uuid,
    string Name,
    string Status,
    DateTimeOffset FirstEntry,
    string? Gate,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata
);
