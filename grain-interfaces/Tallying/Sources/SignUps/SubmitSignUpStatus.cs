namespace Actors.Tallying;

/// <summary>The answer to a sign-up form. It never depends on the email address being known.</summary>
[GenerateSerializer, Alias("actors.tallying.submit-sign-up-status")]
public enum SubmitSignUpStatus
{
    /// <summary>The address must now be confirmed, for tickets and for the waiting list alike.</summary>
    Accepted,
    Closed,

    /// <summary>There are not enough places, and the waiting list is off or full.</summary>
    Full,

    /// <summary>The form does not fit the current settings.</summary>
    Invalid,

    /// <summary>The caller or the event has had too many sign-ups in the last hour.</summary>
    TooMany,

    /// <summary>Tickets may have been lost in a restore or a failover, and that is not confirmed yet.</summary>
    Paused,
}
