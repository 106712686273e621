namespace Actors.Meetings;

/// <summary>
/// A live update that is sent when a meeting's participant counts change, when an outage of its BigBlueButton server
/// begins or ends, and when the meeting is closed.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence-push")]
public sealed record PresencePush(MeetingPresence Presence) : Push;
