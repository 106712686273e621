namespace Actors.Tallying;

/// <summary>A scan of a certificate that another reader also admitted, while one of the two was offline.</summary>
/// <param name="EventId">The scan of the reader that is being notified.</param>
/// <param name="First">The scan that counts as the first, which can be from either reader.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-conflict")]
public sealed record ScanConflict(Guid EventId, Guid CertificateId, FirstScan First);
