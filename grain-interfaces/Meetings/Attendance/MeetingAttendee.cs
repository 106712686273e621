namespace Actors.Meetings;

/// <summary>A participant in a conference, as reported by BigBlueButton.</summary>
/// <param name="UserId">The <c>userID</c> of the join call, or else one that BigBlueButton generated.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.attendee")]
public sealed record MeetingAttendee(string Name, bool IsModerator, string? UserId = null);
