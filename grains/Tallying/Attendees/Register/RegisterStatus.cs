namespace Actors.Tallying.Attendees;

/// <summary>What the register says about one person and one date.</summary>
public enum RegisterStatus
{
    /// <summary>The person has no valid ticket for the date, and did not attend it.</summary>
    NotExpected,

    /// <summary>The person has a valid ticket for the date, and has not attended it so far.</summary>
    NotArrived,

    CheckedIn,

    /// <summary>There is no check-in, but staff say that the person attended.</summary>
    Ticked,

    /// <summary>The person was expected, and retention may have deleted a check-in or tick of the date.</summary>
    Unknown,
}
