namespace Actors.Meetings;

/// <summary>What the holder of a personal link did at a sample meeting, in minutes after its start.</summary>
/// <param name="Admitted">When the person entered the conference, or null for one who only waited.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.sample-visit")]
public sealed record SampleVisit(string LinkId, int Arrived, int? Admitted, int Left);
