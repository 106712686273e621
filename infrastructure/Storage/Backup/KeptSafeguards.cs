namespace Actors.Storage;

/// <summary>How many changes a restore took over from the database that it replaced.</summary>
public sealed record KeptSafeguards(int RevokedTokens, int DeactivatedAccounts, int LongerPeriods);
