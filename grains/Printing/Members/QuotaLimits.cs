namespace Actors.Printing;

/// <summary>The stored limits of one member or of all members. Null means that the limit is not set.</summary>
public sealed record QuotaLimits(int? Monthly, int? Daily = null);
