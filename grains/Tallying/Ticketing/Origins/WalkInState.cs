namespace Actors.Tallying.Ticketing;

/// <summary>The state of a <see cref="WalkIn"/>. The numbers are stored, and a row's number only increases.</summary>
internal enum WalkInState
{
    /// <summary>The UUID is reserved. The certificate or its email may still be missing.</summary>
    Claimed = 0,

    /// <summary>The certificate exists and its email has been requested.</summary>
    Issued = 1,

    /// <summary>Staff have voided the reader. The certificate must be revoked, and may no longer be created.</summary>
    Voided = 2,

    /// <summary>The void is complete for this walk-in.</summary>
    Revoked = 3,
}
