namespace Actors.Tallying;

/// <summary>The result of confirming an address or accepting an offer.</summary>
[GenerateSerializer, Alias("actors.tallying.confirm-sign-up-status")]
public enum ConfirmSignUpStatus
{
    /// <summary>The tickets exist, and their email has been requested.</summary>
    Booked,
    Waiting,

    /// <summary>The mailbox has another sign-up, which stays as it is.</summary>
    AlreadySignedUp,

    /// <summary>There are not enough places, and the waiting list is off or full.</summary>
    Full,
    Closed,

    /// <summary>The sign-up or its offer has expired, or it was withdrawn.</summary>
    Expired,

    /// <summary>The address has a ticket from another source, such as an import.</summary>
    HasTicket,

    /// <summary>Tickets may have been lost in a restore or a failover, and that is not confirmed yet.</summary>
    Paused,
}
