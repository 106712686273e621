namespace Actors.Tallying;

/// <summary>A row of the attendance export. See <see cref="AttendeeLine"/> for the common properties.</summary>
public sealed record ExportedAttendee(
    Guid Uuid,
    string Name,
    string Status,
    DateTimeOffset? FirstEntry,
    string? Gate,
    string? Type,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata
);
