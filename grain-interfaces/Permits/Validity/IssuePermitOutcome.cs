namespace Actors.Permits;

/// <summary>The result of issuing a certificate (signed QR code) for a permit.</summary>
/// <param name="Certificate">The certificate, or null unless the status is <see cref="IssueStatus.Issued"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.issue-outcome")]
public sealed record IssuePermitOutcome(IssueStatus Status, DossierCertificate? Certificate);
