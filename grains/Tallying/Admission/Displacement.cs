namespace Actors.Tallying;

/// <summary>An earlier scan that took the place of the first.</summary>
public sealed record Displacement(Guid Winner, FirstScan Displaced);
