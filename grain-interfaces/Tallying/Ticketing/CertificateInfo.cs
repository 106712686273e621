using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>A stored certificate: the one read model of a ticket. <see cref="TicketEdit"/> changes it.</summary>
/// <param name="Version">
/// The time of signing (the <c>iat</c> claim), in seconds since the Unix epoch. It increases with every new QR code.
/// </param>
/// <param name="Revision">A number that increases with every change, including those that keep the QR code.</param>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Blocked">Whether staff have blocked the certificate.</param>
/// <param name="Note">The text that the door must confirm, or null.</param>
/// <param name="PastTerms">The most recent former terms, oldest first, or null if the terms have never changed.</param>
/// <param name="Barcodes">The barcodes of other ticket shops that stand for this certificate, or null if none.</param>
/// <param name="Erased">
/// Whether the personal data has been erased. The data, the metadata and the QR code text are then empty for good.
/// </param>
/// <param name="Booking">The booking that the certificate belongs to, or null.</param>
/// <param name="Pass">The top-ups, renewals and period, or null if the certificate has never had any.</param>
/// <param name="Deleted">Whether the ticket, which is then revoked and erased, is ignored by lists and imports.</param>
/// <param name="SessionId">The session that the ticket is for, or null.</param>
/// <param name="Lineage">The ticket that the certificate continues, or null if it is the ticket's first.</param>
/// <param name="IsAsImported">Whether an import made the latest decision about it, so that an undo applies.</param>
/// <param name="Scope">Without a session, whether the ticket is for every session or for any.</param>
/// <param name="FirstVersion">
/// The version of the earliest QR code that this holder is known to have had, or null if that is the current one.
/// </param>
/// <param name="BlockedBy">The origin of the block, which decides whether an import may lift it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-info")]
public sealed record CertificateInfo(
    Guid Id,
    string Campaign,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    [property: KeptOnErasure] DateTimeOffset? ValidityStart,
    [property: KeptOnErasure] DateTimeOffset? ValidityEnd,
    long Version,
    bool Revoked,
    string QrText,
    long Revision = 0,
    [property: KeptOnErasure] string? Type = null,
    [property: KeptOnErasure] bool Blocked = false,
    string? Note = null,
    PastTicketTerms[]? PastTerms = null,
    [property: KeptOnErasure] BarcodeHash[]? Barcodes = null,
    bool Erased = false,
    Booking? Booking = null,
    [property: KeptOnErasure] Pass? Pass = null,
    bool Deleted = false,
    [property: KeptOnErasure] Guid? SessionId = null,
    TicketLineage? Lineage = null,
    bool IsAsImported = false,
    [property: KeptOnErasure] SessionScope Scope = SessionScope.NotChosen,
    long? FirstVersion = null,
    BlockOrigin BlockedBy = BlockOrigin.Unknown
)
{
    /// <summary>The ID that the ticket keeps through all replacements and transfers.</summary>
    [JsonIgnore]
    public Guid TicketId => Lineage?.TicketId ?? Id;

    /// <summary>The ID that the holder keeps through replacements. A transfer starts another.</summary>
    [JsonIgnore]
    public Guid HolderId => Lineage?.HolderId ?? Id;

    /// <summary>The number of the ticket's certificates before this one.</summary>
    [JsonIgnore]
    public int Ordinal => Lineage?.Ordinal ?? 0;

    /// <summary>Returns when the holder got the ticket.</summary>
    public DateTimeOffset GetIssueTime() => DateTimeOffset.FromUnixTimeSeconds(FirstVersion ?? Version);

    /// <summary>Returns when the ticket was revoked or blocked, or null if it is valid or never was.</summary>
    public DateTimeOffset? GetWithdrawalTime() =>
        Revoked || Blocked
            ? PastTerms?.LastOrDefault(past => past.Terms is { Revoked: false, Blocked: false })?.Until
            : null;

    public TicketTerms GetCurrentTerms() =>
        new(Type, ValidityStart, ValidityEnd, Revoked, Blocked, Pass?.ExtraEntries ?? 0, SessionId);

    public CertificateContent GetContent() => new(Data, Metadata, ValidityStart, ValidityEnd);

    public bool HasContent(CertificateContent content) =>
        Data.SequenceEqual(content.Data)
        && Metadata.SequenceEqual(content.Metadata)
        && ValidityStart == content.ValidityStart
        && ValidityEnd == content.ValidityEnd;

    public TicketTerms GetTermsAt(DateTimeOffset time) =>
        PastTerms?.FirstOrDefault(past => time < past.Until)?.Terms ?? GetCurrentTerms();

    /// <summary>Returns when the current terms took effect, or the Unix epoch if they have never changed.</summary>
    public DateTimeOffset GetTermsChangedAt() => PastTerms is [.., var last] ? last.Until : DateTimeOffset.UnixEpoch;

    /// <summary>Returns what every reader of the campaign may know about the certificate.</summary>
    public ReaderCertificate ToChangeWithoutData() =>
        new(
            Id,
            Version,
            Revoked,
            ValidityStart,
            ValidityEnd,
            Data: [],
            Revision,
            Type,
            Blocked,
            Note,
            Erased: Erased,
            ExtraEntries: Pass?.ExtraEntries ?? 0,
            BookingId: Booking?.Id,
            SessionId: SessionId,
            IsForAnySession: Scope is SessionScope.Any
        );

    /// <summary>Returns a copy in which every field that can describe a person is empty.</summary>
    public CertificateInfo WithoutPersonalData() =>
        this with
        {
            Data = [],
            Metadata = [],
            QrText = "",
            Note = null,
            Booking = null,
        };
}
