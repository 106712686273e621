namespace Actors.Tallying;

/// <summary>The command to create a certificate or replace its content.</summary>
/// <param name="Campaign">The campaign's slug. An existing certificate cannot move to another campaign.</param>
/// <param name="Data">
/// The entries encoded in the QR code: at most 64, with unique keys, and 1,400 bytes in total.
/// </param>
/// <param name="Metadata">
/// The entries that are not in the QR code: at most 64, with unique keys, and 32 KB in total. A reader can read only
/// the keys that it has been granted.
/// </param>
/// <param name="ValidityStart">The inclusive start of the validity period, or null for no limit.</param>
/// <param name="ValidityEnd">The exclusive end of the validity period, or null for no limit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate")]
public sealed record SaveCertificate(
    string Campaign,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd
);
