namespace Actors.Tallying;

/// <summary>An event in a campaign's scan log, such as an entry, an exit or an undo.</summary>
/// <param name="Position">
/// The position of the event's row in the scan log: a timestamp in microseconds since the Unix epoch, which increases
/// from row to row. A <see cref="TallyEventType.Reorder"/> event has the same position as the scan that caused it.
/// </param>
/// <param name="ReaderId">The reader that first uploaded the event.</param>
/// <param name="Time">The time of the scan, corrected for the error of the reader's clock.</param>
/// <param name="ReaderTime">The time of the scan by the reader's clock.</param>
/// <param name="Offset">The silo's clock minus the reader's clock, or zero if the reader sent no current time.</param>
/// <param name="RelatedEventId">
/// For a <see cref="TallyEventType.Reorder"/> event, the scan that no longer counts as the check-in. For an undo, the
/// cancelled scan. <see cref="Scan.RelatedEventId"/> lists the remaining cases.
/// </param>
/// <param name="WinnerEventId">For a <see cref="TallyEventType.Reorder"/> event, the new first scan.</param>
/// <param name="Offline">Whether the reader page decided the scan locally, without a response from the API.</param>
/// <param name="Gate">The reader's gate when the scan was received, or null if it had none.</param>
/// <param name="Zone">The ID of the zone. Null means the main zone.</param>
/// <param name="Answer">What the door said. Null for other events than scans.</param>
/// <param name="Override">The refusals that a supervisor waived, or null.</param>
/// <param name="Terms">See <see cref="Scan.Terms"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event")]
public sealed record TallyEvent(
    long Position,
    Guid EventId,
    Guid CertificateId,
    Guid ReaderId,
    string ReaderName,
    TallyEventType Type,
    ScanEffect Effect,
    DateTimeOffset Time,
    DateTimeOffset ReaderTime,
    DateTimeOffset ReceivedAt,
    TimeSpan Offset,
    Guid? RelatedEventId,
    Guid? WinnerEventId,
    bool Offline = false,
    string? Gate = null,
    string? Zone = null,
    ScanAnswer? Answer = null,
    ScanAnswer[]? Override = null,
    EntryTerms? Terms = null
)
{
    public string ZoneId => Zone ?? Tallying.Zone.MainId;

    public ScanSummary Summary => ScanSummary.Create(Type, Answer, Effect, Terms);

    /// <summary>
    /// What the event adds to its zone's counts, or null. It is set only by a read of the scan log, and is not sent to
    /// other processes.
    /// </summary>
    [field: NonSerialized]
    public CountChange? Counts { get; init; }
}
