namespace Actors.Tallying.Attendees;

/// <summary>Why a ticket has no attestation, although its event offers them.</summary>
public enum AttestationObstacle
{
    NotCheckedIn,
    DayNotOver,

    /// <summary>Only the name is missing, and the holder may give it.</summary>
    Nameless,

    /// <summary>The person has attended fewer dates than the organiser requires.</summary>
    TooFewDates,
}
