namespace Actors.Api.Tallying.Attendees;

/// <summary>One event in an attendee's scan history.</summary>
/// <param name="CertificateId">The attendee's current certificate, or an earlier one that it replaced.</param>
/// <param name="Type">
/// <c>seen</c> (an entry scan), <c>exit</c>, <c>undo</c>, <c>resolve</c>, <c>refused</c>, <c>revoked</c>,
/// <c>moved</c> (an entry or exit transferred to a replacement certificate) or <c>cleared</c> (staff closed a stay
/// without an exit).
/// </param>
/// <param name="Effect">What the event changed when it was received.</param>
/// <param name="ReaderName">The name of the reader, or an empty string if no reader made the event.</param>
/// <param name="CanUndo">Whether staff can undo this scan. Any check-in or check-out can be undone.</param>
/// <param name="Zone">The ID of the zone.</param>
/// <param name="Answer">
/// What the door said, such as <c>admitted</c> or <c>wrong-type</c>. Null unless it is a scan.
/// </param>
/// <param name="Override">The refusals that were waived for this entry, or null.</param>
/// <param name="Transferred">Whether the event is the revocation by which the ticket went to another person.</param>
/// <param name="Actor">Who made the event, or null if a reader did.</param>
public sealed record ScanLine(
    Guid EventId,
    Guid CertificateId,
    DateTimeOffset Time,
    DateTimeOffset ReceivedTime,
    string Type,
    ScanEffect Effect,
    string ReaderName,
    string? Gate,
    bool Offline,
    bool Undone,
    bool CanUndo,
    string Zone,
    string? Answer,
    IReadOnlyList<string>? Override,
    bool Transferred = false,
    NamedActor? Actor = null
)
{
    /// <summary>When it was done. A move, and an undo by staff, carry the time of the scan that they refer to.</summary>
    internal DateTimeOffset HappenedAt =>
        this is { Type: "moved" } or { Type: "undo", ReaderName: "" } ? ReceivedTime : Time;
}
