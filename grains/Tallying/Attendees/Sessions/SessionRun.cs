namespace Actors.Tallying.Attendees;

/// <summary>A past period in which a session was the running one. The runs of an event do not overlap.</summary>
public sealed record SessionRun(Guid SessionId, DateTimeOffset StartsAt, DateTimeOffset EndsAt);
