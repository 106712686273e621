namespace Actors.Api.Tallying.Doors;

/// <summary>
/// The values of <c>outcome</c> in the protocol of <c>/pointage/</c>. They exist only at the edge:
/// <see cref="ScanOutcomes"/> derives them from a scan's answer and effect.
/// </summary>
internal enum ScanOutcome
{
    /// <summary>The scan was not confirmed as stored. The client must retry.</summary>
    Unconfirmed = 0,

    /// <summary>The scan checked the attendee in.</summary>
    First = 1,

    /// <summary>The attendee was already checked in.</summary>
    Duplicate = 2,

    /// <summary>There is no such certificate.</summary>
    Unknown = 3,

    /// <summary>The certificate belongs to another campaign.</summary>
    Foreign = 4,
    Expired = 5,

    /// <summary>The certificate was not valid yet.</summary>
    Early = 6,
    Revoked = 7,

    /// <summary>The scan checked the attendee out.</summary>
    Left = 8,

    /// <summary>An exit was scanned for an attendee who was not checked in.</summary>
    /// <remarks>
    /// On a <see cref="TallyEventType.Refused"/> event, this value instead means a scan in the wrong direction, such as
    /// an exit at an entry-only reader.
    /// </remarks>
    Absent = 9,

    /// <summary>An undo cancelled a check-in, so the next scan checks the attendee in again.</summary>
    Undone = 10,

    /// <summary>An undo cancelled a check-out, so the attendee is checked in again.</summary>
    Reinstated = 11,

    /// <summary>An undo was logged but did not change whether the attendee is checked in.</summary>
    Unchanged = 12,

    /// <summary>The QR code was not signed by any of the campaign's keys.</summary>
    Forged = 13,

    /// <summary>A conflicting scan was marked as resolved.</summary>
    Resolved = 14,
}
