namespace Actors.Meetings;

/// <summary>A live update that is sent when a meeting's participant counts change or the meeting is closed.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence-push")]
public sealed record PresencePush(MeetingPresence Presence) : Push;
