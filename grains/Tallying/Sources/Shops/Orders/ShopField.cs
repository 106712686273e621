namespace Actors.Tallying.Sources;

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

    /// <summary>The code of the order that last listed the ticket.</summary>
    Order,

    /// <summary>The certificate whose name or address changed in a way that could mean another person.</summary>
    Renamed,

    /// <summary>The certificate that got a new barcode.</summary>
    Reissued,

    /// <summary>While a transfer is being written, the new holder's certificate.</summary>
    Successor,
}
