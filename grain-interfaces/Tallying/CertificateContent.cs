namespace Actors.Tallying;

/// <summary>The editable content of a certificate. <see cref="SaveCertificate"/> describes the properties.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-content")]
public sealed record CertificateContent(
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd
);
