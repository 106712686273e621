namespace Actors.Tallying;

/// <summary>Why a request to a shop, or a command for its connection, did not succeed.</summary>
[GenerateSerializer, Alias("actors.tallying.shop-failure")]
public enum ShopFailure
{
    /// <summary>There was no answer in time, or a server error.</summary>
    Unreachable,
    RateLimited,

    /// <summary>The shop no longer accepts the token. A new set-up code is needed.</summary>
    Revoked,

    /// <summary>The device may not read this event or its orders.</summary>
    Forbidden,

    /// <summary>The event or the check-in list does not exist.</summary>
    NotFound,

    /// <summary>The answer is not what such a shop sends.</summary>
    InvalidAnswer,

    /// <summary>The text is not a set-up code.</summary>
    InvalidCode,

    /// <summary>The shop does not know the set-up code, or it has been used.</summary>
    CodeRefused,

    /// <summary>This installation may not call the shop's address.</summary>
    AddressRefused,

    /// <summary>The replacement device belongs to another shop or organiser than the chosen event.</summary>
    OtherAccount,

    /// <summary>The command needs a device, or a chosen list.</summary>
    NotConnected,

    /// <summary>Another list has been chosen, or its tickets are still being removed.</summary>
    AlreadyStarted,

    /// <summary>The campaign does not exist, or has been anonymised.</summary>
    CampaignClosed,

    /// <summary>The synchronisation failed on our side, and will be retried. The log has the reason.</summary>
    Interrupted,
    ProxyUnreachable,
    ProxyAuthentication,
    ProxyRefused,

    /// <summary>The TLS handshake failed, usually because the certificate is not trusted.</summary>
    Tls,
}
