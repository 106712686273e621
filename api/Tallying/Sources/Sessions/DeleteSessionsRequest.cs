namespace Actors.Api.Tallying.Sources;

/// <summary>Selects the sessions that start in a period.</summary>
/// <param name="From">An ISO 8601 date or time.</param>
/// <param name="To">The last day or the exclusive end, or null for no limit.</param>
public sealed record DeleteSessionsRequest([property: Required] string From, string? To = null);

/// <summary>The number of sessions that were deleted.</summary>
public sealed record DeletedSessions(int Count);
