namespace Actors.Tallying.Attendees;

/// <summary>The figures of one session.</summary>
/// <param name="Expected">The attendees who have a valid ticket, or have arrived.</param>
/// <param name="NoShows">Null until the session has been held, or if its scans were deleted before they were counted.</param>
public sealed record SessionAttendance(EventSession Session, long Expected, long Came, long? NoShows);
