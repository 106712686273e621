namespace Actors.Tallying;

/// <summary>A certificate that was created, updated or revoked, as readers download it for offline use.</summary>
/// <param name="Revision">See <see cref="CertificateInfo.Revision"/>.</param>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Note">The text that the door must confirm, or null.</param>
/// <param name="Barcodes">All barcodes, including the guessable ones that a reader may not hold, or null.</param>
/// <param name="Erased">Whether readers must delete the personal data that they hold about it.</param>
/// <param name="BookingId">The ID of its booking, or null.</param>
/// <param name="ExtraEntries">See <see cref="Pass.ExtraEntries"/>.</param>
/// <param name="Details">The requested metadata, or null if the certificate has none of it.</param>
/// <param name="SessionId">The session that the ticket is for, or null.</param>
/// <param name="SignedUntil">
/// In the feed and in snapshots, when the last of a session ticket's QR codes expires. Null stands for never.
/// </param>
/// <param name="FirstSignedUntil">What that time was at first, if it has risen since. Otherwise null.</param>
/// <param name="IsForAnySession">Whether its scope is <see cref="SessionScope.Any"/>, so that no roll expects it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-change")]
public sealed record ReaderCertificate(
    Guid Id,
    long Version,
    bool Revoked,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    ImmutableArray<TextPair> Data,
    long Revision = 0,
    string? Type = null,
    bool Blocked = false,
    string? Note = null,
    BarcodeHash[]? Barcodes = null,
    bool Erased = false,
    Guid? BookingId = null,
    int ExtraEntries = 0,
    TextPair[]? Details = null,
    Guid? SessionId = null,
    DateTimeOffset? SignedUntil = null,
    DateTimeOffset? FirstSignedUntil = null,
    bool IsForAnySession = false
);
