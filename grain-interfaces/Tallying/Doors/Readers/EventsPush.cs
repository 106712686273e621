namespace Actors.Tallying;

/// <summary>Notifies reader pages of the campaign's new scan events.</summary>
/// <param name="More">
/// True if there were too many events to push. The page must then fetch them with a sync request.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.events-push")]
public sealed record EventsPush(ImmutableArray<TallyEvent> Events, bool More = false) : Push;
