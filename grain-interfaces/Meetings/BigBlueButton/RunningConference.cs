namespace Actors.Meetings;

/// <summary>A running conference and its number of participants.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.running")]
public sealed record RunningConference(Guid Meeting, int Participants);
