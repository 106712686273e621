namespace Actors.Api.Tallying.Doors;

/// <summary>The result for each walk-in, by certificate UUID.</summary>
internal sealed record WalkInsResponse(IReadOnlyDictionary<string, WalkInOutcome> Outcomes);
