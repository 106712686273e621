using Actors.Importing;

namespace Actors.Permits;

/// <summary>A row of an import with the values to store.</summary>
/// <param name="Number">The permit's number, or null if one is to be assigned.</param>
public sealed record PlannedPermit(ImportRow Row, long? Number, PermitEntry Entry);
