namespace Actors.Meetings;

/// <summary>The status of an operation on a personal link and, on success, the link.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-outcome")]
public sealed record LinkOutcome(LinkStatus Status, LinkInfo? Link = null);
