namespace Actors.Meetings;

/// <summary>The result of joining through a personal link.</summary>
/// <param name="Link">The link as it was before this request, or null if the key is unknown.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-join-outcome")]
public sealed record LinkJoinOutcome(JoinOutcome Outcome, LinkInfo? Link);
