namespace Actors.Permits;

/// <summary>A reference to the certificate (signed QR code) that was issued for a permit.</summary>
/// <param name="IsStale">Whether the dossier has changed since the certificate was last updated.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.certificate")]
public sealed record DossierCertificate(Guid Id, string Campaign, bool IsStale);
