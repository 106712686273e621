namespace Actors.Tallying;

/// <summary>The parts of a certificate that staff can edit: its data, metadata and validity period.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-content")]
public sealed record CertificateContent(
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd
);
