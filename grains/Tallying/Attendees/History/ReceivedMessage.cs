namespace Actors.Tallying.Attendees;

/// <summary>A message that was written to an attendee, as their data export shows it.</summary>
internal sealed record ReceivedMessage(
    DateTimeOffset CreatedAt,
    string Subject,
    string Address,
    bool IsSent,
    string? Error
);
