namespace Actors.Tallying;

/// <summary>A page of a campaign's scan events, in the order in which they were stored.</summary>
/// <param name="Cursor">The position of the last event, or the requested cursor if the page is empty.</param>
/// <param name="HasGap">
/// Whether earlier events may be missing. This happens only if the database is unavailable and the page comes from a
/// silo's cache.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-page")]
public sealed record EventPage(long Cursor, bool More, ImmutableArray<TallyEvent> Events, bool HasGap = false);
