namespace Actors.Tallying.Attendees;

/// <summary>A statement by staff that a ticket's holder attended a date. It is no entry, and no door sees it.</summary>
/// <param name="SessionId">The session that was ticked, or null for the day itself.</param>
public sealed record RegisterTick(Guid HolderId, DateOnly Day, Guid? SessionId);
