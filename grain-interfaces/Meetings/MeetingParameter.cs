namespace Actors.Meetings;

/// <summary>A name and value in a BigBlueButton request or response.</summary>
/// <param name="Name">The name, with BigBlueButton's casing, such as <c>logoutURL</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.parameter")]
public sealed record MeetingParameter(string Name, string Value);
