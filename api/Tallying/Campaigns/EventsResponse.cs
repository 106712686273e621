namespace Actors.Api.Tallying;

/// <summary>A page of a campaign's scan events, in the order received.</summary>
/// <param name="Cursor">The cursor for the next page.</param>
/// <param name="More">Whether more events are already available.</param>
public sealed record EventsResponse(IReadOnlyList<LoggedEvent> Events, string Cursor, bool More);
