namespace Actors.Tallying;

/// <summary>A stay that ended.</summary>
/// <param name="OpenedBy">The event that was answered "first".</param>
/// <param name="First">The scan that counts as its first.</param>
public sealed record ClosedVisit(Guid OpenedBy, FirstScan First, Guid ClosedBy, DateTimeOffset ClosedAt);
