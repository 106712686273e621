namespace Actors;

/// <summary>The base type for live updates that grains send to connected pages.</summary>
[GenerateSerializer, Immutable, Alias("actors.push")]
public abstract record Push;
