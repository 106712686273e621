namespace Actors.Tallying;

/// <summary>Whether an event accepts sign-ups.</summary>
[GenerateSerializer, Alias("actors.tallying.sign-up-phase")]
public enum SignUpPhase
{
    /// <summary>The page is off, or the event is archived, anonymised or deleted.</summary>
    Unpublished,
    NotYetOpen,
    Open,

    /// <summary>The closing time has passed, or all offered types were deleted. Offers continue.</summary>
    Closed,
    EventOver,

    /// <summary>Tickets may have been lost in a restore or a failover, and that is not confirmed yet.</summary>
    Paused,
    CalledOff,
}
