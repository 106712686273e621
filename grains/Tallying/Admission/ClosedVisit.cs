namespace Actors.Tallying;

/// <summary>A visit that ended with a check-out.</summary>
/// <param name="OpenedBy">The ID of the entry scan that was processed first and therefore started the visit.</param>
/// <param name="First">
/// The entry scan with the earliest scan time. It differs from <paramref name="OpenedBy"/> only if an earlier scan was
/// uploaded late.
/// </param>
/// <param name="ClosedBy">The ID of the exit scan.</param>
public sealed record ClosedVisit(Guid OpenedBy, FirstScan First, Guid ClosedBy, DateTimeOffset ClosedAt);
