namespace Actors.Tallying;

/// <summary>The columns of <c>tally_certificate</c> that make up a <see cref="CertificateInfo"/>.</summary>
internal record CertificateRow : CertificateRowBase
{
    public const string Columns =
        "certificate, campaign, version, revoked, validity_start, validity_end, data, metadata, qr_text, revision, "
        + "ticket_type, blocked, note, past_terms, barcodes, erased";

    public required string Campaign { get; init; }

    public required long Version { get; init; }

    public required long Revision { get; init; }

    public required string? Note { get; init; }

    public required string? PastTerms { get; init; }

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
            ColumnTypes.FromJsonOrNull<PastTicketTerms[]>(PastTerms),
            ColumnTypes.FromJsonOrNull<BarcodeHash[]>(Barcodes),
            Erased
        );
}
