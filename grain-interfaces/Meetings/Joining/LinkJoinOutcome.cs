namespace Actors.Meetings;

/// <summary>The result of joining through a personal link.</summary>
/// <param name="Link">The link's state before this join, or null if no link has the given key.</param>
/// <param name="Meeting">The link's meeting, or null if there is no link.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-join-outcome")]
public sealed record LinkJoinOutcome(JoinOutcome Outcome, LinkInfo? Link, MeetingDefinition? Meeting = null);
