namespace Actors.Meetings;

/// <summary>A participant in a conference, as reported by BigBlueButton.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.attendee")]
public sealed record MeetingAttendee(string Name, bool IsModerator);
