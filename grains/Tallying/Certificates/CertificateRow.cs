namespace Actors.Tallying;

/// <summary>The columns of <c>tally_certificate</c> that make up a <see cref="CertificateInfo"/>.</summary>
internal sealed record CertificateRow(
    Guid Certificate,
    string Campaign,
    long Version,
    bool Revoked,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    string Data,
    string Metadata,
    string QrText,
    long Revision,
    string? TicketType,
    bool Blocked,
    string? Note,
    string? PastTerms
)
{
    public const string Columns =
        "certificate, campaign, version, revoked, validity_start, validity_end, data, metadata, qr_text, revision, "
        + "ticket_type, blocked, note, past_terms";

    public CertificateInfo ToCertificate() =>
        new(
            Certificate,
            Campaign,
            ColumnTypes.FromJson<ImmutableArray<TextPair>>(Data),
            ColumnTypes.FromJson<ImmutableArray<TextPair>>(Metadata),
            ValidityStart,
            ValidityEnd,
            Version,
            Revoked,
            QrText,
            Revision,
            TicketType,
            Blocked,
            Note,
            ColumnTypes.FromJsonOrNull<PastTicketTerms[]>(PastTerms)
        );
}
