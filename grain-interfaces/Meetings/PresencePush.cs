namespace Actors.Meetings;

/// <summary>Notifies observers that a meeting's presence has changed or that the meeting was closed.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence-push")]
public sealed record PresencePush(MeetingPresence Presence) : Push;
