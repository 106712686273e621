namespace Actors.Tallying;

/// <summary>The type of an event in the log. The values are stored, so do not renumber them.</summary>
[GenerateSerializer, Alias("actors.tallying.event-type")]
public enum TallyEventType
{
    /// <summary>An entry scan.</summary>
    Seen = 1,

    /// <summary>A scan that arrived late had an earlier time than the first scan and displaced it.</summary>
    Reorder = 2,

    /// <summary>An exit scan. After a check-out, the next entry scan starts a new visit.</summary>
    Exit = 3,

    /// <summary>Cancels a mistaken scan. The cancelled scan stays in the log.</summary>
    Undo = 4,

    /// <summary>
    /// A code that the reader page rejected locally as forged, foreign, expired, not yet valid or revoked. Also an
    /// entry or exit that the reader's direction does not allow.
    /// </summary>
    Refused = 5,

    /// <summary>
    /// The certificate was revoked. Event lists omit this type, because readers get revocations from
    /// <see cref="CertificateChanges"/>.
    /// </summary>
    Revoked = 6,

    /// <summary>Marks a conflicting scan as resolved. It does not change the check-in state.</summary>
    Resolve = 7,
}
