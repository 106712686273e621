namespace Actors.Api.Tallying.Reports;

/// <summary>An event in a campaign's scan log, such as an entry, an exit or an undo.</summary>
/// <param name="ReaderId">The reader that first uploaded the event, or all zeros for a staff action.</param>
/// <param name="ReaderName">The reader's name when the event was received.</param>
/// <param name="Time">
/// The scan time, corrected for the error of the reader's clock. It determines which scan was first.
/// </param>
/// <param name="ReaderTime">The scan time according to the reader's clock.</param>
/// <param name="Type">
/// <c>seen</c> (an entry scan), <c>exit</c>, <c>undo</c>, <c>resolve</c> (a conflict was resolved), <c>refused</c> (the
/// door refused by itself), <c>reorder</c> (an entry that was uploaded late turned a later one into a conflict) or
/// <c>amend</c> (the stay of the related entry got another end, or was cleared).
/// </param>
/// <param name="Effect">
/// What the event changed when it was received. For example, an entry that an offline door admitted is either
/// <c>checkedIn</c> or a <c>conflict</c>. It never changes.
/// </param>
/// <param name="ConflictReason">For the effect <c>conflict</c>, the refusal that was due. Otherwise null.</param>
/// <param name="Offset">
/// How many seconds the reader's clock was behind the server's when the event was uploaded.
/// </param>
/// <param name="RelatedEventId">
/// For <c>reorder</c>, the scan that is no longer the first scan. For <c>undo</c> or <c>resolve</c>, the scan that was
/// undone or whose conflict was resolved. For an entry or exit that a replacement certificate inherited, the original.
/// </param>
/// <param name="WinnerEventId">For <c>reorder</c>, the new first scan.</param>
/// <param name="Offline">Whether the reader admitted or rejected the attendee without a response from the API.</param>
/// <param name="Gate">The reader's gate when the event was received.</param>
/// <param name="Zone">The ID of the zone in which the event counts.</param>
/// <param name="Answer">
/// What the visitor was told: <c>admitted</c>, <c>left</c>, <c>absent</c>, <c>unconfirmed</c> or a refusal such as
/// <c>wrong-type</c>. Null for an undo, a resolution or a reorder.
/// </param>
/// <param name="Override">The refusals that a supervisor waived for this entry, or null.</param>
public sealed record LoggedEvent(
    Guid Id,
    Guid CertificateId,
    Guid ReaderId,
    string ReaderName,
    DateTimeOffset Time,
    DateTimeOffset ReaderTime,
    DateTimeOffset ReceivedTime,
    string Type,
    ScanEffect Effect,
    string? ConflictReason,
    double Offset,
    Guid? RelatedEventId,
    Guid? WinnerEventId,
    bool Offline,
    string? Gate,
    string Zone,
    string? Answer,
    IReadOnlyList<string>? Override
)
{
    internal static LoggedEvent From(TallyEvent logged) =>
        new(
            logged.EventId,
            logged.CertificateId,
            ReaderRules.GetPublicId(logged.ReaderId),
            logged.ReaderName,
            logged.Time,
            logged.ReaderTime,
            logged.ReceivedAt,
            WireNames.Format(logged.Type),
            logged.Summary.Effect,
            WireNames.FormatOrNull(logged.Summary.ConflictReason),
            logged.Offset.TotalSeconds,
            logged.RelatedEventId,
            logged.WinnerEventId,
            logged.Offline,
            logged.Gate,
            logged.ZoneId,
            WireNames.FormatOrNull(logged.Answer),
            logged.Override?.Select(refusal => WireNames.Format(refusal)).ToArray()
        );
}
