namespace Actors.Tallying;

/// <summary>The current content of a certificate and the text of its QR code.</summary>
/// <param name="Version">
/// The time of signing (the <c>iat</c> claim), in seconds since the Unix epoch. It increases with every update.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-info")]
public sealed record CertificateInfo(
    Guid Id,
    string Campaign,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    long Version,
    bool Revoked,
    string QrText
);
