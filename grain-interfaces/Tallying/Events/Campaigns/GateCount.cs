namespace Actors.Tallying;

/// <summary>The number of check-ins and check-outs at a gate.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.gate-count")]
public sealed record GateCount(string Gate, long Entries, long Exits);
