namespace Actors.Tallying.Ticketing;

/// <summary>The columns of <c>tally_certificate</c> that make up a <see cref="CertificateInfo"/>.</summary>
public record CertificateRow : ReaderCertificateRow
{
    /// <summary><see cref="TicketHolder.GetRecipient"/> in SQL, for the alias <c>c</c>. It is NULL if empty.</summary>
    public const string RecipientSql = "coalesce(c.holder_email, c.buyer_email)";

    /// <summary>The columns that <see cref="CertificateStore"/> writes by rules of its own.</summary>
    private const string SpecialColumns = "barcodes, ticket_id, holder_id, ordinal";

    /// <summary>The columns that every save writes. The SQL below derives from this list.</summary>
    private static readonly Column[] s_columns =
    [
        new("campaign", "text", ticket => ticket.Campaign, IfMissing: "''"),
        new("version", "bigint", ticket => ticket.Version, IfMissing: "0"),
        new("revision", "bigint", ticket => ticket.Revision, IfMissing: "0"),
        new("revoked", "boolean", ticket => ticket.Revoked, IfMissing: "FALSE"),
        new("erased", "boolean", ticket => ticket.Erased, IfMissing: "FALSE"),
        new("deleted", "boolean", ticket => ticket.Deleted, IfMissing: "FALSE"),
        new("is_as_imported", "boolean", ticket => ticket.IsAsImported, IfMissing: "FALSE"),
        new("past_terms", "text", ticket => ToJsonOrNull(ticket.PastTerms)),
        new("qr_text", "text", ticket => ticket.QrText, IfMissing: "''", IfErased: "''"),
        new("data", "text", ticket => ticket.Data, IfMissing: "''", IfErased: "'[]'"),
        new("metadata", "text", ticket => ticket.Metadata, IfMissing: "''", IfErased: "'[]'"),
        new("validity_start", "bigint", ticket => ColumnTypes.ToTicks(ticket.ValidityStart)),
        new("validity_end", "bigint", ticket => ColumnTypes.ToTicks(ticket.ValidityEnd)),
        new("ticket_type", "text", ticket => ticket.Type),
        new("session_id", "uuid", ticket => ticket.SessionId),
        new("scope", "integer", ticket => (int)ticket.Scope, IfMissing: "0"),
        new("first_version", "bigint", ticket => ticket.FirstVersion),
        new("withdrawn_at", "bigint", ticket => ColumnTypes.ToTicks(ticket.GetWithdrawalTime())),
        new("blocked", "boolean", ticket => ticket.Blocked, IfMissing: "FALSE"),
        new("blocked_by", "integer", ticket => (int)ticket.BlockedBy, IfMissing: "0"),
        new("pass", "text", ticket => ToJsonOrNull(ticket.Pass)),
        new("extra_entries", "integer", ticket => ticket.Pass?.ExtraEntries ?? 0, IfMissing: "0"),
        new("booking", "uuid", ticket => ticket.Booking?.Id, IfErased: "NULL"),
        new("booking_reference", "text", ticket => NullIfEmpty(ticket.Booking?.Reference), IfErased: "NULL"),
        new("buyer_name", "text", ticket => NullIfEmpty(ticket.Booking?.BuyerName), IfErased: "NULL"),
        new("buyer_email", "text", ticket => NullIfEmpty(ticket.Booking?.BuyerEmail), IfErased: "NULL"),
        new("note", "text", ticket => ticket.Note, IfErased: "NULL"),
    ];

    /// <summary>The <see cref="Columns"/> without the UUID.</summary>
    public static readonly string ValueColumns = $"{SpecialColumns}, {Join(column => column.Name)}";

    public static readonly string Columns = $"certificate, {ValueColumns}";

    /// <summary>The <see cref="Columns"/> of the alias <c>c</c>, for a query with a join.</summary>
    public static readonly string AliasedColumns = AddAlias(Columns);

    /// <summary>The columns of the alias <c>c</c>, without the UUID, with placeholders if there is no row.</summary>
    public static readonly string OuterJoinColumns =
        $"{AddAlias(SpecialColumns)}, {Join(column => column.OuterJoinSql)}";

    /// <summary>The columns that every save replaces.</summary>
    public static readonly string OverwrittenColumnDefinitions =
        $"certificate uuid, code text, holder_email text, {Join(column => $"{column.Name} {column.Type}")}";

    /// <summary>The SQL equivalent of <see cref="CertificateInfo.WithoutPersonalData"/>.</summary>
    public static readonly string ErasePersonalDataSql =
        $"before_import = NULL, holder_email = NULL, {Join(column => column.EraseSql)}";

    public required string Campaign { get; init; }

    public required string Metadata { get; init; }

    public required string QrText { get; init; }

    public required bool Deleted { get; init; }

    public required bool IsAsImported { get; init; }

    public required BlockOrigin BlockedBy { get; init; }

    public required long? FirstVersion { get; init; }

    /// <summary>Derived from <see cref="PastTerms"/> for queries.</summary>
    public required DateTimeOffset? WithdrawnAt { get; init; }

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
            IsAsImported: IsAsImported,
            Booking: Booking is { } booking
                ? new(booking, BookingReference ?? "", BuyerName ?? "", BuyerEmail ?? "")
                : null,
            Pass: ColumnTypes.FromJsonOrNull<Pass>(Pass),
            SessionId: SessionId,
            Scope: Scope,
            FirstVersion: FirstVersion,
            BlockedBy: BlockedBy,
            Lineage: TicketId is { } ticket ? new(ticket, HolderId!.Value, Ordinal!.Value) : null
        );

    /// <summary>Returns null if the row is corrupt, so that a pass over all rows can continue.</summary>
    public CertificateInfo? ToCertificateOrNull()
    {
        try
        {
            return ToCertificate();
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns the values of <see cref="OverwrittenColumnDefinitions"/>, and then the barcodes.</summary>
    public static object?[] ToColumnValues(CertificateInfo certificate, string code) =>
        [
            certificate.Id,
            code,
            NullIfEmpty(certificate.Email),
            .. Array.ConvertAll(s_columns, column => column.GetValue(certificate)),
            BarcodeStore.ToColumnValue(certificate.Barcodes),
        ];

    private static string Join(Func<Column, string?> toSql) =>
        string.Join(", ", s_columns.Select(toSql).OfType<string>());

    private static string AddAlias(string names) => string.Join(", ", names.Split(", ").Select(name => $"c.{name}"));

    private static string? ToJsonOrNull<T>(T? value)
        where T : class => value is null ? null : ColumnTypes.ToJson(value);

    private static string? NullIfEmpty(string? text) => text is "" ? null : text;

    /// <param name="Type">The SQL type, as for <see cref="Tables.JsonRowsSql"/>.</param>
    /// <param name="IfMissing">For a column that is NOT NULL, its SQL value in an outer join without a row.</param>
    /// <param name="IfErased">For personal data, the SQL value that an erasure leaves.</param>
    private sealed record Column(
        string Name,
        string Type,
        Func<CertificateInfo, object?> GetValue,
        string? IfMissing = null,
        string? IfErased = null
    )
    {
        public string OuterJoinSql => IfMissing is null ? $"c.{Name}" : $"coalesce(c.{Name}, {IfMissing}) AS {Name}";

        public string? EraseSql => IfErased is null ? null : $"{Name} = {IfErased}";
    }
}
