namespace Actors.Tallying;

/// <summary>
/// The order that a ticket belongs to. Each ticket of a booking stores a copy. Missing details are empty strings.
/// </summary>
/// <param name="Id">Groups the tickets within their campaign. It is the only part that readers receive.</param>
/// <param name="Reference">The order number that the buyer knows.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.booking")]
public sealed record Booking(Guid Id, string Reference = "", string BuyerName = "", string BuyerEmail = "")
{
    /// <summary>In a <see cref="TicketEdit"/>, takes the ticket out of its booking.</summary>
    public static Booking None { get; } = new(Guid.Empty);
}
