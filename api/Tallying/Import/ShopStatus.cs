namespace Actors.Api.Tallying;

/// <summary>What an import file says about the validity of a ticket.</summary>
internal enum ShopStatus
{
    Valid,

    /// <summary>The ticket is unpaid, pending or blocked. It can still become valid, so it is never revoked.</summary>
    OnHold,

    /// <summary>The ticket is cancelled, refunded or expired.</summary>
    Cancelled,
}
