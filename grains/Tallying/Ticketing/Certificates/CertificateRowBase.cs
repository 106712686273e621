namespace Actors.Tallying.Ticketing;

/// <summary>The columns that <see cref="CertificateRow"/> and <see cref="HolderRow"/> share.</summary>
public abstract record CertificateRowBase
{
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

    protected static TicketLineage? ToLineage(Guid? ticketId, Guid? holderId, int? ordinal) =>
        ticketId is { } ticket ? new(ticket, holderId!.Value, ordinal!.Value) : null;

    protected Booking? ToBooking(string? reference, string? buyerName, string? buyerEmail) =>
        Booking is { } id ? new(id, reference ?? "", buyerName ?? "", buyerEmail ?? "") : null;
}
