namespace Actors.Tallying;

/// <summary>How many of a campaign's attendees have checked in, and when.</summary>
/// <param name="People">
/// The number of attendees. An attendee with a revoked certificate counts only if they checked in.
/// </param>
/// <param name="Came">The number of attendees who have checked in at least once.</param>
/// <param name="FirstEntries">
/// The number of attendees who arrived for the first time, per 15 minutes. The list covers 24 hours and ends with the
/// most recent such arrival.
/// </param>
public sealed record Attendance(long People, long Came, IReadOnlyList<FirstEntryCount> FirstEntries);
