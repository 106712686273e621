namespace Actors.Tallying;

/// <summary>The result of saving a certificate.</summary>
/// <param name="Certificate">The saved certificate, or null if the command was rejected.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate-outcome")]
public sealed record SaveCertificateOutcome(SaveCertificateStatus Status, CertificateInfo? Certificate);
