namespace Actors.Permits;

/// <summary>A lookup and its position in the log, which serves as the paging cursor.</summary>
public sealed record PermitLookupRow(long Position, PermitLookup Lookup);
