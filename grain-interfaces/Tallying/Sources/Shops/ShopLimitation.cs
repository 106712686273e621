namespace Actors.Tallying;

/// <summary>A way in which our doors differ from the shop's own.</summary>
[GenerateSerializer, Alias("actors.tallying.shop-limitation")]
public enum ShopLimitation
{
    /// <summary>The list has custom rules.</summary>
    CustomRules,

    /// <summary>In the shop, a ticket's code also admits its add-ons. Here, each needs its own code.</summary>
    AddOnMatch,

    /// <summary>The shop's doors may admit unpaid orders. Ours refuse them.</summary>
    AdmitsUnpaid,

    /// <summary>The shop asks questions at check-in.</summary>
    Questions,

    /// <summary>The list covers all dates of a series, so a ticket for any date enters.</summary>
    AllDates,

    /// <summary>The main zone's entry policy or automatic check-out is not that of the list.</summary>
    PolicyDiffers,

    /// <summary>There are more products than ticket types can exist, so some tickets have no type.</summary>
    TooManyProducts,

    /// <summary>The device may not take a check-in back.</summary>
    CannotUndo,
}
