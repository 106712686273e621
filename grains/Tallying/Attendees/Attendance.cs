namespace Actors.Tallying;

/// <summary>How many of a campaign's attendees have checked in, and when.</summary>
/// <param name="People">The number of attendees, excluding revoked certificates that never checked in.</param>
/// <param name="Came">The number of attendees who have checked in at least once.</param>
/// <param name="FirstEntries">First check-ins per 15 minutes, for the 24 hours up to the most recent one.</param>
public sealed record Attendance(long People, long Came, IReadOnlyList<FirstEntryCount> FirstEntries);
