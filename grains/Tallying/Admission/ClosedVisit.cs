namespace Actors.Tallying;

/// <summary>A visit that ended with a check-out.</summary>
/// <param name="OpenedBy">
/// The ID of the scan that opened the visit and received the outcome <see cref="ScanOutcome.First"/>.
/// </param>
/// <param name="First">
/// The earliest entry scan of the visit. It differs from <paramref name="OpenedBy"/> if an earlier scan was uploaded
/// late.
/// </param>
/// <param name="ClosedBy">The ID of the exit scan.</param>
public sealed record ClosedVisit(Guid OpenedBy, FirstScan First, Guid ClosedBy, DateTimeOffset ClosedAt);
