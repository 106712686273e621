namespace Actors.Tallying.Attendees;

/// <summary>A row of the attendance export. See <see cref="AttendeeLine"/> for the common properties.</summary>
/// <param name="Name">The attendee's name, or an empty string if the certificate has none.</param>
/// <param name="Answers">The questions and answers of the sign-up that the booking comes from.</param>
/// <param name="Problem">That the ticket is revoked, blocked or expired, whatever the status, or null.</param>
public sealed record ExportedAttendee(
    Guid Uuid,
    string Name,
    string Status,
    DateTimeOffset? FirstEntry,
    string? Gate,
    string? Type,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    string? WalkInReaderName,
    Booking? Booking,
    ImmutableArray<TextPair> Answers,
    EventSession? Session = null,
    ScanAnswer? Problem = null,
    string? Presence = null,
    PassStanding? Pass = null
);
