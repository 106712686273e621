namespace Actors.Tallying;

/// <summary>A certificate that was created, updated or revoked, as readers download it for offline use.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-change")]
public sealed record CertificateChange(
    Guid Id,
    long Version,
    bool Revoked,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    ImmutableArray<TextPair> Data
);
