namespace Actors.Meetings;

/// <summary>A request to create a meeting.</summary>
/// <param name="Address">The base URL of this service for BigBlueButton's callback, without a trailing slash.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.create")]
public sealed record CreateMeeting(MeetingContent Content, string Address);
