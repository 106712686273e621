namespace Actors.Tallying.Sources;

/// <summary>Whether a shop's ticket may enter. Every state can change back. The values are stored.</summary>
public enum ShopTicketState
{
    Valid = 0,

    /// <summary>The order awaits payment or approval.</summary>
    Unpaid = 1,

    /// <summary>The order was not paid in time.</summary>
    Expired = 2,
    Cancelled = 3,
    Blocked = 4,

    /// <summary>The check-in list excludes its product or date. Actors derives this state itself.</summary>
    NotOnList = 5,

    /// <summary>Something that decides whether it may enter cannot be read.</summary>
    Unreadable = 6,
}
