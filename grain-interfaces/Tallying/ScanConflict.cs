namespace Actors.Tallying;

/// <summary>
/// Tells a reader that it and another reader both admitted the same certificate. This happens when one of them is
/// offline.
/// </summary>
/// <param name="EventId">The ID of the scan that the notified reader made.</param>
/// <param name="First">The scan that counts as the first, which can be from either reader.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-conflict")]
public sealed record ScanConflict(Guid EventId, Guid CertificateId, FirstScan First);
