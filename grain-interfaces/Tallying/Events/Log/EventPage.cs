namespace Actors.Tallying;

/// <summary>A page of a campaign's scan events, in the order in which they were stored.</summary>
/// <param name="Cursor">The position of the last event, or the requested cursor if the page is empty.</param>
/// <param name="More">Whether another page is available.</param>
/// <param name="HasGap">
/// Whether events may be missing between the requested cursor and this page. This happens only when the database is
/// unavailable and the page comes from a silo's cache.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-page")]
public sealed record EventPage(long Cursor, bool More, ImmutableArray<TallyEvent> Events, bool HasGap = false)
{
    /// <summary>Returns the page without the events that are not listed to clients.</summary>
    public EventPage WithoutRevocations() =>
        this with
        {
            Events = Events.RemoveAll(static logged => logged.Type == TallyEventType.Revoked),
        };
}
