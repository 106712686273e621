namespace Actors.Tallying.Ticketing;

/// <summary>The part of a <see cref="CertificateRow"/> that readers download.</summary>
public abstract record ReaderCertificateRow
{
    public const string ReaderColumns =
        "certificate, version, revoked, validity_start, validity_end, data, revision, ticket_type, blocked, note, "
        + "extra_entries, booking, barcodes, erased, session_id, scope";

    public required Guid Certificate { get; init; }

    public required bool Revoked { get; init; }

    public required DateTimeOffset? ValidityStart { get; init; }

    public required DateTimeOffset? ValidityEnd { get; init; }

    public required string Data { get; init; }

    public required string? TicketType { get; init; }

    public required bool Blocked { get; init; }

    public required string? Barcodes { get; init; }

    public required bool Erased { get; init; }

    public required Guid? Booking { get; init; }

    public required Guid? SessionId { get; init; }

    public required SessionScope Scope { get; init; }

    public required long Version { get; init; }

    public required long Revision { get; init; }

    public required string? Note { get; init; }

    public required int ExtraEntries { get; init; }

    public ReaderCertificate ToChange() =>
        new(
            Certificate,
            Version,
            Revoked,
            ValidityStart,
            ValidityEnd,
            TextPairColumn.Parse(Data),
            Revision,
            TicketType,
            Blocked,
            Note,
            ColumnTypes.FromJsonOrNull<BarcodeHash[]>(Barcodes),
            Erased,
            BookingId: Booking,
            ExtraEntries: ExtraEntries,
            SessionId: SessionId,
            IsForAnySession: Scope is SessionScope.Any
        );
}
