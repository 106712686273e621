namespace Actors.Tallying;

/// <summary>The result of saving a certificate.</summary>
/// <param name="Certificate">The saved certificate, or null if the command was rejected.</param>
/// <param name="IsErased">Whether the command was rejected because the certificate has been erased.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate-outcome")]
public sealed record SaveCertificateOutcome(
    SaveCertificateStatus Status,
    CertificateInfo? Certificate,
    bool IsErased = false
);
