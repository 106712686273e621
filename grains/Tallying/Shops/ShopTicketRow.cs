namespace Actors.Tallying;

/// <summary>A row of <c>tally_shop_ticket</c>. The schema describes the columns.</summary>
internal sealed record ShopTicketRow(
    string TicketId,
    Guid Certificate,
    bool IsAdopted,
    string Baseline = "",
    string? Person = null
);
