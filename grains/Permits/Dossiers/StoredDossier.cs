namespace Actors.Permits;

/// <summary>A dossier as it is stored.</summary>
/// <param name="Version">Starts at 1 and increases with each write.</param>
/// <param name="NextLook">
/// When the dossier's alerts must next be re-evaluated, or null if no evaluation is scheduled.
/// </param>
/// <param name="Alerts">The alerts, at most one per code, ordered by code.</param>
internal sealed record StoredDossier(
    Dossier Record,
    long Version,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    DossierCertificate? Certificate,
    ImmutableArray<PermitAlert> Alerts,
    Permit? Permit
);
