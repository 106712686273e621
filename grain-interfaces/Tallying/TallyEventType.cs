namespace Actors.Tallying;

/// <summary>The type of an event in the scan log. The values are stored, so do not renumber them.</summary>
[GenerateSerializer, Alias("actors.tallying.event-type")]
public enum TallyEventType
{
    /// <summary>An entry scan.</summary>
    Seen = 1,

    /// <summary>
    /// A scan that was uploaded late turned out to be earlier than the visit's first scan, and is now the first scan.
    /// </summary>
    Reorder = 2,

    /// <summary>An exit scan. After a check-out, the next entry scan starts a new visit.</summary>
    Exit = 3,

    /// <summary>Cancels a mistaken scan. The cancelled scan stays in the log.</summary>
    Undo = 4,

    /// <summary>
    /// A rejected scan. Either the reader page found the QR code to be forged, from another campaign, expired, not yet
    /// valid or revoked, or the reader's direction does not allow this entry or exit.
    /// </summary>
    Refused = 5,

    /// <summary>
    /// The certificate was revoked. Lists of scan events omit this type, because readers get revocations from
    /// <see cref="CertificateChanges"/>.
    /// </summary>
    Revoked = 6,

    /// <summary>
    /// Marks a conflict (a certificate admitted twice) as resolved. It does not change the check-in state.
    /// </summary>
    Resolve = 7,
}
