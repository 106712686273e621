namespace Actors.Tallying;

/// <summary>An item in the feed of changed certificates, which readers cache for offline use.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-change")]
public sealed record CertificateChange(
    Guid Id,
    long Version,
    bool Revoked,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    ImmutableArray<TextPair> Data
);
