namespace Actors.Tallying;

/// <summary>The type of an event in the scan log.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.tallying.event-type")]
public enum TallyEventType
{
    /// <summary>An entry scan.</summary>
    Seen = 1,

    /// <summary>
    /// A scan displaced the visit's first scan: it was made earlier but uploaded later. It now counts as the check-in.
    /// </summary>
    Reorder = 2,

    /// <summary>An exit scan. After a check-out, the next entry scan starts a new visit.</summary>
    Exit = 3,

    /// <summary>Cancels a mistaken scan. The cancelled scan stays in the log.</summary>
    Undo = 4,

    /// <summary>
    /// A scan that was refused without calling the certificate grain. Either the door refused it by itself, or the
    /// reader does not accept scans in that direction.
    /// </summary>
    Refused = 5,

    /// <summary>
    /// The certificate was revoked or blocked. Lists of scan events omit this type, because readers get both
    /// from <see cref="ReaderCertificatePage"/>.
    /// </summary>
    Revoked = 6,

    /// <summary>
    /// Marks a conflict (a certificate admitted twice) as resolved. It does not change the check-in state.
    /// </summary>
    Resolve = 7,

    /// <summary>
    /// Replaces the terms of an entry, to move the end of its stay or to clear it. It is no passage and uses no entry.
    /// Only the certificate grain creates it, and only for the last entry in a zone.
    /// </summary>
    Amend = 8,
}
