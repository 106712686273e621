namespace Actors.Tallying;

/// <summary>A certificate: what it says, whether it holds, and who is seen with it. It alone decides which scan is the first.</summary>
[Alias("actors.tallying.certificate")]
public interface ICertificateGrain : IGrainWithStringKey
{
    /// <summary>Creates or updates the certificate and signs its new version.</summary>
    [Alias("save")]
    Task<SaveCertificateOutcome> SaveAsync(SaveCertificate command);

    /// <summary>The certificate, or null when it was never created.</summary>
    [Alias("get"), AlwaysInterleave]
    Task<CertificateInfo?> GetAsync();

    /// <summary>Revokes the certificate for good; repeating it changes nothing. Null when there is no such certificate.</summary>
    [Alias("revoke")]
    Task<CertificateInfo?> RevokeAsync(string campaign);

    /// <summary>Of the metadata, the values of these keys that exist. Null when there is no such certificate in this campaign.</summary>
    [Alias("metadata"), AlwaysInterleave]
    Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys);

    /// <summary>Decides one scan; durable before it answers. The same event always gets the same answer.</summary>
    [Alias("scan")]
    Task<ScanAnswer> ScanAsync(Scan scan);
}

/// <summary>A named text.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.text-pair")]
public sealed record TextPair(string Key, string Value);

/// <summary>What a certificate shall say from now on. Limits: 64 data and 64 metadata entries of different names, data 1,400 bytes in all (a QR code's room), metadata 32 KB.</summary>
/// <param name="Campaign">Slug of the campaign it belongs to; an existing certificate keeps its own.</param>
/// <param name="Metadata">Kept on the server, shown key by key to readers allowed to.</param>
/// <param name="ValidityStart">Not valid before.</param>
/// <param name="ValidityEnd">Not valid from then on.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate")]
public sealed record SaveCertificate(
    string Campaign,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd
);

/// <summary>How saving a certificate ended.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.save-certificate-outcome")]
public sealed record SaveCertificateOutcome(SaveCertificateStatus Status, CertificateInfo? Certificate);

/// <summary>The ways in which it can.</summary>
[GenerateSerializer, Alias("actors.tallying.save-certificate-status")]
public enum SaveCertificateStatus
{
    Saved,
    UnknownCampaign,

    /// <summary>The uuid belongs to a certificate of another campaign.</summary>
    OtherCampaign,

    /// <summary>It was revoked and cannot be changed any more.</summary>
    Revoked,

    /// <summary>The data or metadata are above the limits, or a name comes twice.</summary>
    TooLarge,
}

/// <summary>A certificate as it stands: what was saved, and its QR code.</summary>
/// <param name="Version">When this version was signed: the claim <c>iat</c>, seconds since the Unix epoch; rises with each save.</param>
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

/// <summary>A scan as its reader grain hands it to the certificate.</summary>
/// <param name="EventId">The event's uuid, made by the page.</param>
/// <param name="RelatedEventId">
/// Of an undo, the event that is taken back, of a resolve the scan that is dealt with; decided before.
/// Of an entry that is moved from a replaced certificate, the original; pages cannot send that.
/// </param>
/// <param name="Offset">Server clock minus reader clock at sending, 0 when the page did not tell.</param>
/// <param name="NotBefore">The reader's last complete synchronisation, or its creation: no scan counts earlier.</param>
/// <param name="Offline">Whether the page said that it answered by itself, without the server.</param>
/// <param name="Gate">The reader's gate at that time, when it had one.</param>
/// <param name="EntryOnly">Whether the reader's direction is entry when the scan is received. Not stored.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan")]
public sealed record Scan(
    Guid EventId,
    Guid ReaderId,
    string ReaderName,
    string Campaign,
    DateTimeOffset Time,
    TallyEventType Type = TallyEventType.Seen,
    Guid? RelatedEventId = null,
    DateTimeOffset ReaderTime = default,
    TimeSpan Offset = default,
    DateTimeOffset ReceivedAt = default,
    DateTimeOffset? NotBefore = null,
    bool Offline = false,
    string? Gate = null,
    bool EntryOnly = false
);

/// <summary>A certificate's answer to a scan.</summary>
/// <param name="Place">The scan's place in the campaign's log, when this call stored it; null when it was there already.</param>
/// <param name="Returning">Whether it lets in somebody who had left.</param>
/// <param name="WrongDirection">Whether it was refused because the reader's direction did not allow it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-answer")]
public sealed record ScanAnswer(
    ScanDecision Decision,
    long? Place,
    bool Returning = false,
    bool WrongDirection = false
);

/// <summary>A certificate's decision on a scan.</summary>
/// <param name="Outcome">The decision; it never changes.</param>
/// <param name="First">The scan that counts as the first of this stay, when there is one.</param>
/// <param name="Displaced">The scan that counted as the first until this earlier one came, when there was one.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-decision")]
public sealed record ScanDecision(ScanOutcome Outcome, FirstScan? First, FirstScan? Displaced);

/// <summary>The scan that counts as the first of a stay.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.first-scan")]
public sealed record FirstScan(Guid EventId, Guid ReaderId, string ReaderName, DateTimeOffset Time);

/// <summary>What a scan was at its reception. Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.tallying.scan-outcome")]
public enum ScanOutcome
{
    /// <summary>Not decided: the certificate could not be asked. Never stored as a decision.</summary>
    Unconfirmed = 0,
    First = 1,
    Duplicate = 2,

    /// <summary>There is no such certificate.</summary>
    Unknown = 3,

    /// <summary>The certificate belongs to another campaign.</summary>
    Foreign = 4,
    Expired = 5,

    /// <summary>Its validity had not begun.</summary>
    Early = 6,
    Revoked = 7,

    /// <summary>An exit: the bearer was inside and left.</summary>
    Left = 8,

    /// <summary>
    /// An exit of somebody who was not inside. In a <see cref="TallyEventType.Refused"/> row, a scan against its
    /// reader's direction.
    /// </summary>
    Absent = 9,

    /// <summary>An undo that took an entry back: the next scan is a first again.</summary>
    Undone = 10,

    /// <summary>An undo that took an exit back: the bearer is inside again.</summary>
    Reinstated = 11,

    /// <summary>An undo of a scan on which nothing depended; the log says that it was taken back.</summary>
    Unchanged = 12,

    /// <summary>A code that no key of the campaign has signed.</summary>
    Forged = 13,

    /// <summary>A scan was marked as dealt with.</summary>
    Resolved = 14,
}

/// <summary>Certificates of a campaign in the order of their last change.</summary>
/// <param name="Cursor">Asks for what comes after this page.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-changes")]
public sealed record CertificateChanges(long Cursor, bool More, ImmutableArray<CertificateChange> Certificates);

/// <summary>A certificate as readers hold it offline.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-change")]
public sealed record CertificateChange(
    Guid Id,
    long Version,
    bool Revoked,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    ImmutableArray<TextPair> Data
);

/// <summary>Events of a campaign, in order.</summary>
/// <param name="Cursor">The position of the last one, or the one that was asked for when there is none.</param>
/// <param name="HasGap">Whether it was answered from memory, without the log, and earlier events are missing.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-page")]
public sealed record EventPage(long Cursor, bool More, ImmutableArray<TallyEvent> Events, bool HasGap = false);

/// <summary>One row of a campaign's log.</summary>
/// <param name="Position">The place of its row in the log: microseconds since the Unix epoch, rising. A scan that took the place of another is two events of one row.</param>
/// <param name="ReaderId">The reader through which it was first received.</param>
/// <param name="Offset">The correction: server clock minus reader clock at sending, 0 when the page did not tell.</param>
/// <param name="RelatedEventId">Of a <see cref="TallyEventType.Reorder"/> row, the event that no longer counts as the first.</param>
/// <param name="WinnerEventId">Of a <see cref="TallyEventType.Reorder"/> row, the event that does.</param>
/// <param name="Offline">Whether the page said that it answered by itself, without the server.</param>
/// <param name="Gate">The reader's gate at that time, when it had one.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event")]
public sealed record TallyEvent(
    long Position,
    Guid EventId,
    Guid CertificateId,
    Guid ReaderId,
    string ReaderName,
    TallyEventType Type,
    ScanOutcome Outcome,
    DateTimeOffset Time,
    DateTimeOffset ReaderTime,
    DateTimeOffset ReceivedAt,
    TimeSpan Offset,
    Guid? RelatedEventId,
    Guid? WinnerEventId,
    bool Offline = false,
    string? Gate = null
);

/// <summary>What a row of the log is. Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.tallying.event-type")]
public enum TallyEventType
{
    Seen = 1,

    /// <summary>An earlier scan took the place of the first.</summary>
    Reorder = 2,

    /// <summary>The bearer left: the next scan is a first again.</summary>
    Exit = 3,

    /// <summary>A wrong scan is taken back; it stays in the log.</summary>
    Undo = 4,

    /// <summary>
    /// A code was shown that the page refused by itself: forged, foreign, expired, early or revoked. Also an entry or
    /// exit against its reader's direction.
    /// </summary>
    Refused = 5,

    /// <summary>The certificate was revoked. In no list: readers learn it from the certificates' changes.</summary>
    Revoked = 6,

    /// <summary>A person has dealt with a scan that was in conflict; who is inside does not change.</summary>
    Resolve = 7,
}
