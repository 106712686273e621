namespace Actors.Tallying;

/// <summary>The result of saving a certificate.</summary>
/// <param name="Certificate">The saved certificate, or null if the command was rejected.</param>
/// <param name="IsErased">Whether the command was rejected because the certificate has been erased.</param>
/// <param name="IsBaselineStored">Whether it was inserted in bulk, which also stores its import baseline.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate-outcome")]
public sealed record SaveCertificateOutcome(
    SaveCertificateStatus Status,
    CertificateInfo? Certificate,
    bool IsErased = false,
    bool IsBaselineStored = false
);
