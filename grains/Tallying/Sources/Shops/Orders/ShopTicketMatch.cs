namespace Actors.Tallying.Sources;

/// <summary>A shop's ticket, and what the campaign has for it.</summary>
/// <param name="Row">Its stored row, or a new one.</param>
/// <param name="Current">Its certificate or the latest replacement, or null if there is none yet.</param>
internal sealed record ShopTicketMatch(ShopTicket Ticket, ShopTicketRow Row, TicketUsage? Current)
{
    /// <summary>Whether the row is stored.</summary>
    public bool IsLinked { get; init; }

    /// <summary>Its barcode, or null if that is invalid or belongs to another certificate.</summary>
    public BarcodeHash? Barcode { get; init; }

    public ShopProblemKind? BarcodeProblem { get; init; }

    /// <summary>Whether the attendee whom the shop knows was erased. A later holder can still use the ticket.</summary>
    public bool IsErased { get; init; }

    /// <summary>Whether the row's certificate has since gone to another person.</summary>
    public bool WasTransferred { get; init; }

    /// <summary>Whether an import blocked it because of its status in the shop's export.</summary>
    public bool IsBlockedByImport => !IsLinked && ImportBaselineStore.HasBlock(Current?.Baseline);

    public Guid CertificateId => Current?.Ticket.Id ?? Row.Certificate;

    public bool CanBeWritten =>
        Current is null ? !IsErased && Barcode is not null : Current.Ticket is { Revoked: false, Erased: false };
}
