namespace Actors.Meetings;

/// <summary>Notifies observers that a meeting's participant counts changed or that it was closed.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence-push")]
public sealed record PresencePush(MeetingPresence Presence) : Push;
