namespace Actors.Tallying;

/// <summary>A query for a page of a campaign's scan events.</summary>
/// <param name="After">
/// The cursor of the previous page, or 0 to start with the events of the last 24 hours.
/// </param>
/// <param name="Limit">The page size, 1 to 1,000.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.list-events")]
public sealed record ListEvents(long After, int Limit);
