namespace Actors.Api.Tallying.Attendees;

/// <summary>Whether an attendee may still show a ticket and, if not, why.</summary>
public enum TicketStatus
{
    Valid,
    Blocked,
    Revoked,
    Replaced,
    Transferred,
    Erased,

    /// <summary>Its session or its event does not take place.</summary>
    CalledOff,
}
