namespace Actors.Permits;

/// <summary>What an entered permit takes over from a dossier whose source was disconnected.</summary>
/// <param name="Record">The values under the key of the entered permit.</param>
/// <param name="RevokedCertificates">The certificates whose data must be erased with the holder's.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.kept-permit")]
public sealed record KeptPermit(
    Dossier Record,
    DateTimeOffset? WithdrawnAt,
    DossierCertificate? Certificate,
    ImmutableArray<DossierCertificate> RevokedCertificates
);
