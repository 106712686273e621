namespace Actors.Tallying;

/// <summary>What a <see cref="ShopBaseline"/> remembers about a ticket. The names are stored.</summary>
internal enum ShopField
{
    Name,
    Email,
    Booking,
    Note,
    Type,
    Validity,
    Barcode,
    State,

    /// <summary>Present if the ticket is blocked because of the shop, which may then also unblock it.</summary>
    Block,
}
