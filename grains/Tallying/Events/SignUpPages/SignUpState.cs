namespace Actors.Tallying.Events;

/// <summary>How far a sign-up has come. The values are stored. One that expires or is withdrawn is deleted.</summary>
public enum SignUpState
{
    /// <summary>The address is not confirmed, and no places are held. Its link still works.</summary>
    Unconfirmed = 0,

    /// <summary>The address is not confirmed, and the places are held.</summary>
    Held = 1,
    Waiting = 2,
    Offered = 3,

    /// <summary>The places are taken for good, and the tickets are being created.</summary>
    Issuing = 4,
    Booked = 5,
}
