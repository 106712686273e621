namespace Actors.Tallying.Attendees;

/// <summary>The parts of a roll, as they appear in the API.</summary>
public static class RollStates
{
    /// <summary>The attendee is inside the zone now, even if the ticket is no longer valid.</summary>
    public const string Present = PresenceStates.Present;

    /// <summary>The stay is over, but no exit was seen. Such an attendee is not also missing.</summary>
    public const string NotCheckedOut = PresenceStates.NotCheckedOut;

    /// <summary>The attendee is due in the zone, but has not arrived or has left again.</summary>
    /// <remarks>In a head count: the attendee is with the group, but has not been counted.</remarks>
    public const string Missing = "missing";

    /// <summary>Only in a head count: the attendee is due, but never came or has left the group.</summary>
    public const string Away = "away";
}
