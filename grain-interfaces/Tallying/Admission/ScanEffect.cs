namespace Actors.Tallying;

/// <summary>
/// What an event changed when it was received. The <see cref="ScanAnswer"/> cannot tell that: an offline door answers
/// without knowing the other doors' scans, and an undo has no answer. An effect never changes after it is stored.
/// </summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.tallying.scan-effect")]
public enum ScanEffect
{
    /// <summary>The event did not change whether the attendee is inside. Every refusal has this effect.</summary>
    None = 0,

    /// <summary>An admitted entry opened no conflict.</summary>
    CheckedIn = 1,

    /// <summary>An admitted entry should have been refused, or showed that a later entry should have been.</summary>
    Conflict = 2,

    /// <summary>The exit checked out an attendee who was present or not checked out.</summary>
    CheckedOut = 3,

    /// <summary>After an undo, the attendee is no longer inside.</summary>
    CheckInUndone = 4,

    /// <summary>After an undo, the attendee is inside again.</summary>
    CheckOutUndone = 5,

    /// <summary>A conflict was marked as resolved.</summary>
    ConflictResolved = 6,

    /// <summary>An undo arrived before its target. It applies when the target arrives.</summary>
    AwaitingTarget = 7,

    /// <summary>An undo or resolution is not allowed, or the event's ID belongs to another certificate.</summary>
    Rejected = 8,

    /// <summary>An undo or resolution was rejected because its certificate belongs to another campaign.</summary>
    WrongCampaign = 9,
}
