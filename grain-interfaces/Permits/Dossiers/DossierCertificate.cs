namespace Actors.Permits;

/// <summary>A reference to the certificate (signed QR code) that was issued for a permit.</summary>
/// <param name="Id">The ID of its ticket, which outlives a replacement of the code.</param>
/// <param name="IsStale">True if the dossier has changed and the certificate still has to be updated to match.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.certificate")]
public sealed record DossierCertificate(Guid Id, string Campaign, bool IsStale);
