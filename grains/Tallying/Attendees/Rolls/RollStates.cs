namespace Actors.Tallying.Attendees;

/// <summary>The two parts of a roll, as they appear in the API.</summary>
public static class RollStates
{
    /// <summary>The attendee is inside the zone now, even if the ticket is no longer valid.</summary>
    public const string Present = "present";

    /// <summary>The attendee is due in the zone, but has not arrived or has left again.</summary>
    public const string Missing = "missing";
}
