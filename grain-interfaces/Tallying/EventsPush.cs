namespace Actors.Tallying;

/// <summary>Notifies reader pages of new events in the campaign.</summary>
/// <param name="More">Whether there were too many events to push, so that the page must query for them.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.events-push")]
public sealed record EventsPush(ImmutableArray<TallyEvent> Events, bool More = false) : Push;
