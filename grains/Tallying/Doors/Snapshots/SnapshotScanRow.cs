namespace Actors.Tallying.Doors;

/// <summary>The columns of <c>tally_event</c> that a snapshot needs.</summary>
internal sealed record SnapshotScanRow(
    long Id,
    Guid Certificate,
    Guid EventId,
    TallyEventType Type,
    Guid? RelatedEvent,
    Guid Reader,
    string ReaderName,
    DateTimeOffset Time,
    string Zone,
    ScanAnswer? Answer,
    string? Terms,
    string? Waived,
    string? Conflicts
)
{
    public const string Columns =
        "id, certificate, event_id, type, related_event, reader, reader_name, time, zone, answer, terms, waived, "
        + "conflicts";
}
