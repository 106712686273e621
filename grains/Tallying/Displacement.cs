namespace Actors.Tallying;

/// <summary>An earlier scan that took the place of the first.</summary>
internal sealed record Displacement(Guid Winner, FirstScan Displaced);
