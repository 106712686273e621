namespace Actors.Permits;

/// <summary>A logged validity check with its sequence number, which is used as the paging cursor.</summary>
public sealed record PermitLookupRow(long Position, PermitLookup Lookup);
