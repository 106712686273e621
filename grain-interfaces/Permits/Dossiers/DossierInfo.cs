namespace Actors.Permits;

/// <summary>A stored dossier with its alerts and the certificate (signed QR code) of its permit.</summary>
/// <param name="SavedAt">When the dossier's data last changed.</param>
/// <param name="NextLook">
/// When the dossier's alerts must next be re-evaluated, or null if no evaluation is scheduled.
/// </param>
/// <param name="Certificate">The certificate issued for the permit, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.case-info")]
public sealed record DossierInfo(
    Dossier Record,
    ImmutableArray<PermitAlert> Alerts,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    DossierCertificate? Certificate
);
