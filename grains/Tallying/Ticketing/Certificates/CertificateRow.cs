namespace Actors.Tallying.Ticketing;

/// <summary>The columns of <c>tally_certificate</c> that make up a <see cref="CertificateInfo"/>.</summary>
public record CertificateRow : ReaderCertificateRow
{
    public const string Columns =
        $"{ReaderColumns}, deleted, campaign, metadata, qr_text, past_terms, pass, "
        + "booking_reference, buyer_name, buyer_email, ticket_id, holder_id, ordinal";

    /// <summary>The <see cref="Columns"/> of the alias <c>c</c>, for a query with a join.</summary>
    public static readonly string AliasedColumns = string.Join(", ", Columns.Split(", ").Select(name => $"c.{name}"));

    /// <summary>The columns of the alias <c>c</c>, without the UUID, with placeholders if there is no row.</summary>
    public const string OuterJoinColumns = """
        coalesce(c.campaign, '') AS campaign, coalesce(c.version, 0) AS version,
        coalesce(c.revoked, FALSE) AS revoked, c.validity_start, c.validity_end, coalesce(c.data, '') AS data,
        coalesce(c.metadata, '') AS metadata, coalesce(c.qr_text, '') AS qr_text,
        coalesce(c.revision, 0) AS revision, c.ticket_type, coalesce(c.blocked, FALSE) AS blocked, c.note,
        c.pass, coalesce(c.extra_entries, 0) AS extra_entries,
        c.past_terms, c.barcodes, coalesce(c.erased, FALSE) AS erased, coalesce(c.deleted, FALSE) AS deleted,
        c.booking, c.booking_reference, c.buyer_name, c.buyer_email, c.session_id,
        c.ticket_id, c.holder_id, c.ordinal
        """;

    /// <summary><see cref="TicketHolder.GetRecipient"/> in SQL, for the alias <c>c</c>. It is NULL if empty.</summary>
    public const string RecipientSql = "coalesce(c.holder_email, c.buyer_email)";

    /// <summary>The columns that every save replaces.</summary>
    public const string OverwrittenColumnDefinitions =
        "certificate uuid, campaign text, code text, version bigint, revoked boolean, validity_start bigint, "
        + "validity_end bigint, data text, metadata text, qr_text text, revision bigint, ticket_type text, "
        + "pass text, extra_entries integer, session_id uuid, "
        + "booking uuid, booking_reference text, buyer_name text, buyer_email text, holder_email text, "
        + "blocked boolean, note text, past_terms text, erased boolean, deleted boolean";

    /// <summary>The SQL equivalent of <see cref="CertificateInfo.WithoutPersonalData"/>.</summary>
    public const string ErasePersonalDataSql =
        "data = '[]', metadata = '[]', qr_text = '', note = NULL, before_import = NULL, holder_email = NULL, "
        + "booking = NULL, booking_reference = NULL, buyer_name = NULL, buyer_email = NULL";

    public required string Campaign { get; init; }

    public required string Metadata { get; init; }

    public required string QrText { get; init; }

    public required bool Deleted { get; init; }

    public required string? PastTerms { get; init; }

    public required string? BookingReference { get; init; }

    public required string? BuyerName { get; init; }

    public required string? BuyerEmail { get; init; }

    public required string? Pass { get; init; }

    public required Guid? TicketId { get; init; }

    public required Guid? HolderId { get; init; }

    public required int? Ordinal { get; init; }

    public CertificateInfo ToCertificate() =>
        new(
            Certificate,
            Campaign,
            TextPairColumn.Parse(Data),
            TextPairColumn.Parse(Metadata),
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
            Erased,
            Deleted: Deleted,
            Booking: Booking is { } booking
                ? new(booking, BookingReference ?? "", BuyerName ?? "", BuyerEmail ?? "")
                : null,
            Pass: ColumnTypes.FromJsonOrNull<Pass>(Pass),
            SessionId: SessionId,
            Lineage: TicketId is { } ticket ? new(ticket, HolderId!.Value, Ordinal!.Value) : null
        );

    /// <summary>Returns the values of <see cref="OverwrittenColumnDefinitions"/>, and then the barcodes.</summary>
    public static object?[] ToColumnValues(CertificateInfo certificate, string code) =>
        [
            certificate.Id,
            certificate.Campaign,
            code,
            certificate.Version,
            certificate.Revoked,
            ColumnTypes.ToTicks(certificate.ValidityStart),
            ColumnTypes.ToTicks(certificate.ValidityEnd),
            certificate.Data,
            certificate.Metadata,
            certificate.QrText,
            certificate.Revision,
            certificate.Type,
            certificate.Pass is null ? null : ColumnTypes.ToJson(certificate.Pass),
            certificate.Pass?.ExtraEntries ?? 0,
            certificate.SessionId,
            certificate.Booking?.Id,
            NullIfEmpty(certificate.Booking?.Reference),
            NullIfEmpty(certificate.Booking?.BuyerName),
            NullIfEmpty(certificate.Booking?.BuyerEmail),
            NullIfEmpty(TicketHolder.ReadEmail(certificate.Data, certificate.Metadata)),
            certificate.Blocked,
            certificate.Note,
            certificate.PastTerms is null ? null : ColumnTypes.ToJson(certificate.PastTerms),
            certificate.Erased,
            certificate.Deleted,
            BarcodeStore.ToColumnValue(certificate.Barcodes),
        ];

    private static string? NullIfEmpty(string? text) => text is "" ? null : text;
}
