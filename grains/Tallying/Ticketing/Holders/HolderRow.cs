namespace Actors.Tallying.Ticketing;

/// <summary>The columns in <see cref="HolderStore.Columns"/>.</summary>
internal record HolderRow : CertificateRowBase
{
    public required string Metadata { get; init; }

    public required string QrText { get; init; }

    public required string Code { get; init; }

    public required long Change { get; init; }

    public required bool Deleted { get; init; }

    public required bool IsWalkIn { get; init; }

    public required bool IsFromDesk { get; init; }

    public required string? BookingReference { get; init; }

    public required string? BuyerName { get; init; }

    public required string? BuyerEmail { get; init; }

    public required DateTimeOffset? SessionStart { get; init; }

    public required DateTimeOffset? SessionEnd { get; init; }

    public required Guid? TicketId { get; init; }

    public required Guid? HolderId { get; init; }

    public required int? Ordinal { get; init; }

    public Holder ToHolder() =>
        new(
            Certificate,
            ColumnTypes.FromJson<ImmutableArray<TextPair>>(Data),
            ColumnTypes.FromJson<ImmutableArray<TextPair>>(Metadata),
            ValidityStart,
            ValidityEnd,
            Revoked,
            ShortCode.Format(Code),
            QrText,
            Change,
            TicketType,
            ColumnTypes.FromJsonOrNull<BarcodeHash[]>(Barcodes),
            IsWalkIn,
            Blocked,
            Erased,
            Booking: ToBooking(BookingReference, BuyerName, BuyerEmail),
            SessionId: SessionId
        )
        {
            Lineage = ToLineage(TicketId, HolderId, Ordinal),
            Deleted = Deleted,
            IsFromDesk = IsFromDesk,
            SessionTimes = SessionTimesSql.ToWindow(SessionStart, SessionEnd),
        };
}
