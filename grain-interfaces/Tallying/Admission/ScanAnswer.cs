namespace Actors.Tallying;

/// <summary>What a visitor was told at the door. An answer is a fact: it never changes after it is stored.</summary>
/// <remarks>
/// The values are stored, so do not renumber them.
/// The refusals from <see cref="Revoked"/> to <see cref="Full"/> are listed in order of precedence. A supervisor can
/// override only those.
/// </remarks>
[GenerateSerializer, Alias("actors.tallying.answer")]
public enum ScanAnswer
{
    /// <summary>The door has not answered yet, and asks the certificate grain to decide. It is never stored.</summary>
    Ask = 0,

    Admitted = 1,

    /// <summary>The attendee was checked out.</summary>
    Left = 2,

    /// <summary>An exit was scanned for an attendee who was not inside. The exit counts nevertheless.</summary>
    Absent = 3,

    /// <summary>The door could not give an answer.</summary>
    Unconfirmed = 4,

    Revoked = 5,

    /// <summary>Staff have blocked the certificate. Unlike a revocation, a block can be lifted.</summary>
    Blocked = 6,

    Expired = 7,

    /// <summary>The certificate was not valid yet.</summary>
    Early = 8,

    /// <summary>The zone does not accept the certificate's ticket type.</summary>
    WrongType = 9,

    /// <summary>The ticket type is not valid at this time.</summary>
    WrongTime = 10,

    /// <summary>The zone is closed.</summary>
    Closed = 11,

    /// <summary>The zone's <see cref="EntryPolicy"/> allows no further entry.</summary>
    Duplicate = 12,

    /// <summary>The zone has reached its capacity.</summary>
    Full = 13,

    /// <summary>The door turned the visitor away after reading the certificate's note.</summary>
    Declined = 14,

    /// <summary>There is no such certificate.</summary>
    Unknown = 15,

    /// <summary>The certificate belongs to another campaign.</summary>
    Foreign = 16,

    /// <summary>The QR code was not signed by any of the campaign's keys.</summary>
    Forged = 17,

    /// <summary>The reader does not accept scans in this direction, such as an exit at an entry-only reader.</summary>
    Direction = 18,
}
