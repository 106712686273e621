namespace Actors.Tallying;

/// <summary>
/// Records that a scan replaced the first scan of a visit, because it was made earlier but uploaded later.
/// </summary>
/// <param name="Winner">The ID of the new first scan.</param>
/// <param name="Displaced">The previous first scan.</param>
public sealed record Displacement(Guid Winner, FirstScan Displaced);
