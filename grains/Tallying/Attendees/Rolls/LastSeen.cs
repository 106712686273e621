namespace Actors.Tallying.Attendees;

/// <summary>An attendee's last entry or exit in any zone, which is where a search for a missing one starts.</summary>
public sealed record LastSeen(Guid Certificate, string Zone, DateTimeOffset Time, bool IsExit);
