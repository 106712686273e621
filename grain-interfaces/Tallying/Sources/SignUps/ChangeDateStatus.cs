namespace Actors.Tallying;

/// <summary>The result of a <see cref="ChangeDate"/>. After a refusal, the tickets keep their session.</summary>
[GenerateSerializer, Alias("actors.tallying.change-date-status")]
public enum ChangeDateStatus
{
    /// <summary>The tickets are for the new session, and their email has been requested.</summary>
    Changed,

    /// <summary>The new session has too few places for a newcomer. A date change joins no waiting list.</summary>
    Full,

    /// <summary>Sign-up is not open, or is paused.</summary>
    Closed,

    /// <summary>The new session is unknown, over or called off, or is not offered for a ticket's type.</summary>
    Unavailable,

    /// <summary>One of the people already has a place in the new session, or is waiting for one.</summary>
    HasPlace,

    /// <summary>The mailbox has more upcoming places than the organiser now allows.</summary>
    LimitReached,

    /// <summary>Staff have blocked a ticket of the mailbox.</summary>
    Blocked,

    /// <summary>A ticket is used, over or withdrawn, is not the address's, or has left the former session.</summary>
    NotChangeable,

    /// <summary>These tickets have had their changes for the day, each of which sends an email.</summary>
    TooMany,

    /// <summary>The caller's network has had its share of the new session.</summary>
    ShareReached,
}
