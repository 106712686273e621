namespace Actors.Api.Tallying.Doors;

/// <summary>The result of giving a ticket type's period to its existing certificates.</summary>
/// <param name="Changed">The number of certificates that got an end of validity.</param>
/// <param name="Remaining">The number that still have none. Repeat the request until it is 0.</param>
public sealed record AppliedPeriod(int Changed, long Remaining);
