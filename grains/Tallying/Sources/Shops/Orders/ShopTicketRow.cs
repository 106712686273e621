namespace Actors.Tallying.Sources;

/// <summary>A row of <c>tally_shop_ticket</c>. The schema describes the columns.</summary>
/// <param name="Certificate">The first certificate or, after a resale in the shop, the first one of its buyer.</param>
internal sealed record ShopTicketRow(
    string TicketId,
    Guid Certificate,
    bool IsAdopted,
    string Baseline = "",
    string? Person = null
);
