namespace Actors.Tallying;

/// <summary>The result of confirming an address or accepting an offer.</summary>
[GenerateSerializer, Alias("actors.tallying.confirm-sign-up-status")]
public enum ConfirmSignUpStatus
{
    /// <summary>The tickets exist, and their email has been requested.</summary>
    Booked,
    Waiting,

    /// <summary>Another sign-up of the mailbox has these names in this session, and stays as it is.</summary>
    AlreadySignedUp,

    /// <summary>There are not enough places, and the waiting list is off or full.</summary>
    Full,
    Closed,

    /// <summary>The sign-up or its offer has expired, or it was withdrawn.</summary>
    Expired,

    /// <summary>The person has a ticket for the session from another source, such as an import.</summary>
    HasTicket,

    /// <summary>Tickets may have been lost in a restore or a failover, and that is not confirmed yet.</summary>
    Paused,

    /// <summary>The mailbox would have more upcoming places than the organiser allows.</summary>
    LimitReached,

    /// <summary>Staff have blocked a ticket of the mailbox.</summary>
    Blocked,
}
