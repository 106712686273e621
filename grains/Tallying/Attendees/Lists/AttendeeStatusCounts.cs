namespace Actors.Tallying.Attendees;

/// <summary>The number of attendees that each filter of <see cref="AttendeeStatuses"/> selects.</summary>
/// <param name="Total">The number of attendees with any status.</param>
public sealed record AttendeeStatusCounts(
    long Total,
    long Came,
    long Inside,
    long CheckedOut,
    long Expected,
    long Blocked,
    long Revoked,
    long NotCheckedOut = 0,
    long NoExitRecorded = 0
);
