namespace Actors.Tallying.Attendees;

/// <summary>A row of the console's attendee list, with the details that the attendee index does not have.</summary>
/// <param name="Company">The attendee's company, or null.</param>
/// <param name="IsEmailUndelivered">Whether the last ticket email to the attendee's current address failed.</param>
public sealed record AttendeeListItem(
    AttendeeLine Line,
    string? Company,
    bool IsEmailUndelivered,
    DateTimeOffset? ValidityEnd = null,
    bool IsSelfCancelled = false,
    EventSession? Session = null
);
