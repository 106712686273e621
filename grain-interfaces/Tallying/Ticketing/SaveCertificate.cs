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
/// For optimistic concurrency, the content that the caller last read. If the stored content differs from it, the edit
/// is rejected. Null skips this check.
/// </param>
/// <param name="Ticket">Changes to the ticket type, the block, the note and the barcodes, or null to keep them.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate")]
public sealed record SaveCertificate(
    string Campaign,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    CertificateContent? Expected = null,
    TicketChange? Ticket = null
);
