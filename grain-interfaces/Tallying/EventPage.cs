namespace Actors.Tallying;

/// <summary>A page of a campaign's events, in log order.</summary>
/// <param name="Cursor">The position of the last event, or the requested cursor if the page is empty.</param>
/// <param name="HasGap">Whether the page came from the in-memory cache and earlier events are missing.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-page")]
public sealed record EventPage(long Cursor, bool More, ImmutableArray<TallyEvent> Events, bool HasGap = false);
