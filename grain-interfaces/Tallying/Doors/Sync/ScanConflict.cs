namespace Actors.Tallying;

/// <summary>
/// Tells a reader that another reader admitted the same certificate. This typically happens when one of the two is
/// offline.
/// </summary>
/// <param name="EventId">The ID of the scan that the notified reader made.</param>
/// <param name="First">The scan that counts as the check-in. It can be from either reader.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-conflict")]
public sealed record ScanConflict(Guid EventId, Guid CertificateId, FirstScan First);
