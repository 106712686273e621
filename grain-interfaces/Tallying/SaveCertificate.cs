namespace Actors.Tallying;

/// <summary>The command to create a certificate or replace its content.</summary>
/// <param name="Campaign">The campaign's slug. An existing certificate cannot move to another campaign.</param>
/// <param name="Data">
/// The key-value pairs that are encoded in the QR code. The limits are 64 pairs and 1,400 bytes in total. Keys must be
/// unique.
/// </param>
/// <param name="Metadata">
/// The key-value pairs that are stored but not encoded in the QR code. The limits are 64 pairs and 32 KB in total. Keys
/// must be unique. A reader can read only the keys that it has been granted.
/// </param>
/// <param name="ValidityStart">The inclusive start of the validity period, or null for no limit.</param>
/// <param name="ValidityEnd">The exclusive end of the validity period, or null for no limit.</param>
/// <param name="Expected">
/// The content on which an edit is based, or null to overwrite any content. The command is rejected if the certificate
/// has changed since.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate")]
public sealed record SaveCertificate(
    string Campaign,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    CertificateContent? Expected = null
);
