namespace Actors.Tallying.Sources;

/// <summary>What a shop says about a ticket, in our terms. Null says nothing, and keeps the current value.</summary>
internal sealed record ShopTicketValues(
    ShopTicketState State,
    string? Name,
    string? Email,
    Booking? Booking,
    string? Type,
    string Note,
    OwnValidity? Validity,
    string? OrderCode = null
);
