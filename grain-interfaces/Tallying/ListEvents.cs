namespace Actors.Tallying;

/// <summary>A query for the campaign's events after a log position, in log order.</summary>
/// <param name="After">A cursor, or 0 for recent events (by default the last 24 hours).</param>
/// <param name="Limit">The page size, 1 to 1,000.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.list-events")]
public sealed record ListEvents(long After, int Limit);
