namespace Actors.Tallying;

/// <summary>The columns in <see cref="HolderStore.Columns"/>.</summary>
internal record HolderRow
{
    public required Guid Certificate { get; init; }

    public required string Data { get; init; }

    public required string Metadata { get; init; }

    public required DateTimeOffset? ValidityStart { get; init; }

    public required DateTimeOffset? ValidityEnd { get; init; }

    public required bool Revoked { get; init; }

    public required string Code { get; init; }

    public required string QrText { get; init; }

    public required long Change { get; init; }

    public required string? TicketType { get; init; }

    public required string? Barcodes { get; init; }

    public required bool IsWalkIn { get; init; }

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
            IsWalkIn
        );
}
