namespace Actors.Api.Tallying.Privacy;

/// <summary>The progress of an attendee's erasure.</summary>
/// <param name="CompletedAt">Null while the erasure is in progress.</param>
public sealed record AttendeeErasureStatus(DateTimeOffset RequestedAt, DateTimeOffset? CompletedAt);
