namespace Actors.Tallying.Attendees;

/// <summary>Where and when an attendee last checked in, which is where a search for a missing one starts.</summary>
public sealed record LastEntry(Guid Certificate, string Zone, DateTimeOffset Time);
