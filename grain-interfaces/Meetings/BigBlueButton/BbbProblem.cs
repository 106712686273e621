namespace Actors.Meetings;

/// <summary>A BigBlueButton error: its <c>messageKey</c> and <c>message</c>. Either can be empty.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.problem")]
public sealed record BbbProblem(string Key, string Message);
