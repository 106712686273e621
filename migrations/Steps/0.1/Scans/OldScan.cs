namespace Actors.Migrations.FirstFormat;

/// <summary>A row of the first format's scan log.</summary>
/// <param name="Position">Its place in the campaign's log, or null if it was received but not yet decided.</param>
/// <param name="Related">The scan that an undo takes back, or that lost its place in a reorder row.</param>
/// <param name="Winner">The scan that took the place in a reorder row.</param>
/// <param name="ClockOffset">In ticks.</param>
internal sealed record OldScan(
    string Campaign,
    long? Position,
    ScanType Type,
    Outcome Outcome,
    Entry Entry,
    DateTimeOffset ReaderTime,
    DateTimeOffset ReceivedAt,
    long ClockOffset = 0,
    Guid? Related = null,
    Guid? Winner = null,
    string? Gate = null,
    bool Offline = false
)
{
    public Guid Id => Entry.EventId;

    public DateTimeOffset Time => Entry.Time;

    public static OldScan From(Row row) =>
        new(
            row.Get<string>("campaign"),
            row.Get<long?>("position"),
            (ScanType)row.Get<int>("type"),
            (Outcome)row.Get<int>("outcome"),
            new(
                row.Get<Guid>("event"),
                row.Get<Guid>("reader"),
                row.Get<string>("reader_name"),
                row.Get<DateTimeOffset>("time")
            ),
            row.Get<DateTimeOffset>("reader_time"),
            row.Get<DateTimeOffset>("received_at"),
            row.Get<long>("clock_offset"),
            row.Get<Guid?>("related"),
            row.Get<Guid?>("winner"),
            row.Get<string?>("gate"),
            row.Get<bool>("offline")
        );
}

/// <summary>The types of log rows, with their stored numbers.</summary>
internal enum ScanType
{
    Seen = 1,
    Reorder = 2,
    Exit = 3,
    Undo = 4,
    Refused = 5,
}

/// <summary>The outcomes of scans, in the order of their stored numbers.</summary>
internal enum Outcome
{
    Unconfirmed,
    First,
    Duplicate,
    Unknown,
    Foreign,
    Expired,
    Early,
    Revoked,
    Left,
    Absent,
    Undone,
    Reinstated,
    Unchanged,
    Forged,
}
