using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>The answer to a <see cref="WalkInsRequest"/>.</summary>
/// <param name="Outcomes">The result for each walk-in, by certificate UUID.</param>
/// <param name="FullSession">Present if the session of the last issued walk-in is now overbooked.</param>
internal sealed record WalkInsResponse(
    IReadOnlyDictionary<string, WalkInOutcome> Outcomes,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] FullSession? FullSession = null
);
