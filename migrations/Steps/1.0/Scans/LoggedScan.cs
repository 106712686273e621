namespace Actors.Migrations.Scans;

/// <summary>A row of <c>tally_event</c> that has a number, in the format of 0.1 or 1.0.</summary>
internal sealed class LoggedScan(Row row)
{
    public const string MainZone = "main";

    /// <summary>The columns of <c>tally_event e</c> that this class reads.</summary>
    public const string Columns = """
        e.campaign, e.id, e.certificate, e.number, e.event_id, e.type, e.related_event, e.reader, e.reader_name, e.gate,
        e.offline, e.received_at, e.time, e.outcome, e.first, e.displaced, e.visit, e.zone, e.answer, e.counts,
        e.state IS NULL AS is_old
        """;

    /// <summary>The certificates with rows that 0.1 wrote.</summary>
    public const string OldCertificatesSql =
        "SELECT certificate FROM tally_event WHERE number IS NOT NULL AND state IS NULL";

    /// <summary>The default of <c>Tally:LateAfter</c>. A door had not waited for a scan that arrived later.</summary>
    private static readonly TimeSpan s_lateAfter = TimeSpan.FromSeconds(5);

    public string Campaign => row.Get<string>("campaign");

    public long Position => row.Get<long>("id");

    public Guid Certificate { get; } = row.Get<Guid>("certificate");

    public int Number => row.Get<int>("number");

    public Guid Id { get; } = row.Get<Guid>("event_id");

    public ScanType Type { get; } = (ScanType)row.Get<int>("type");

    public Guid? Related { get; set; } = row.Get<Guid?>("related_event");

    public Guid Reader => row.Get<Guid>("reader");

    public string ReaderName => row.Get<string>("reader_name");

    public string? Gate => row.Get<string?>("gate");

    public DateTimeOffset Time { get; } = row.Get<DateTimeOffset>("time");

    public ScanOutcome Outcome { get; } = (ScanOutcome)row.Get<int>("outcome");

    /// <summary>Null until 1.0 has converted the certificate.</summary>
    public string? Zone => row.Get<string?>("zone");

    public ScanAnswer? Answer { get; set; } = (ScanAnswer?)row.Get<int?>("answer");

    /// <summary>Why an admitted entry should have been refused, whatever the other scans were.</summary>
    public ScanAnswer? Objection { get; set; }

    /// <summary>Whether 0.1 wrote the row.</summary>
    public bool IsOld { get; } = row.Get<bool>("is_old");

    /// <summary>The entry that counted as the check-in after this scan.</summary>
    public FirstScan? First => ScanJson.Read<FirstScan>(row.Get<string?>("first"));

    /// <summary>The later entry that had counted as the check-in until this one arrived.</summary>
    public FirstScan? Displaced => ScanJson.Read<FirstScan>(row.Get<string?>("displaced"));

    /// <summary>
    /// Whether the door let the visitor through without waiting for the outcome, or the scan displaced another.
    /// </summary>
    public bool WasLetThrough =>
        row["displaced"] is not null
        || row.Get<bool>("offline")
        || row.Get<DateTimeOffset>("received_at") - Time > s_lateAfter;

    public bool IsPassage =>
        (Type, Answer)
            is
                (ScanType.Entry, ScanAnswer.Admitted)
                or
                (ScanType.Exit, not (ScanAnswer.Unknown or ScanAnswer.Foreign));

    /// <summary>
    /// The end of the entry's day. A campaign of 0.1 has no time zone and no rule that depends on the day.
    /// </summary>
    public DateTimeOffset DayEnd => new(Time.UtcDateTime.Date.AddDays(1), TimeSpan.Zero);

    /// <summary>What 0.1 added to the campaign's counts for this row.</summary>
    public ScanCounts OldCounts =>
        Outcome switch
        {
            ScanOutcome.First => new(Entries: 1, Exits: 0, Inside: 1),
            ScanOutcome.Undone => new(Entries: -1, Exits: 0, Inside: -1),
            ScanOutcome.Left => new(Entries: 0, Exits: 1, Inside: -1),
            ScanOutcome.Reinstated => new(Entries: 0, Exits: -1, Inside: 1),
            _ => default,
        };

    /// <summary>What a row of 1.0 adds to the counts of the main zone.</summary>
    public ScanCounts StoredCounts =>
        ScanJson.Read<CountChange>(row.Get<string?>("counts")) is { Zone: MainZone } change
            ? new(change.Entries, change.Exits, change.Inside.Sum(inside => inside.Count))
            : default;

    /// <summary>Groups rows that are ordered by certificate and number.</summary>
    public static IEnumerable<List<LoggedScan>> GroupByCertificate(IEnumerable<Row> rows)
    {
        List<LoggedScan> history = [];
        foreach (var scan in rows.Select(row => new LoggedScan(row)))
        {
            if (history.Count > 0 && history[0].Certificate != scan.Certificate)
            {
                yield return history;
                history = [];
            }

            history.Add(scan);
        }

        if (history.Count > 0)
        {
            yield return history;
        }
    }

    /// <summary>Returns the check-in state that 0.1 stored with the row.</summary>
    public OldVisit ReadVisit() =>
        ScanJson.Read<OldVisit>(row.Get<string?>("visit")) ?? new(First: null, Revoked: false, Closed: null);

    /// <summary>A reader can undo its own scans, and staff, who have no reader, any.</summary>
    public bool Undoes(LoggedScan target) =>
        Type == ScanType.Undo && Related == target.Id && (Reader == Guid.Empty || Reader == target.Reader);
}

internal enum ScanType
{
    Entry = 1,
    Exit = 3,
    Undo = 4,
    Revocation = 6,
    Resolution = 7,
}

/// <summary>The effect of a scan when it arrived.</summary>
internal enum ScanOutcome
{
    First = 1,
    Duplicate = 2,
    Unknown = 3,
    Foreign = 4,
    Expired = 5,
    Early = 6,
    Revoked = 7,
    Left = 8,
    Absent = 9,
    Undone = 10,
    Reinstated = 11,
    Unchanged = 12,
    Forged = 13,
}

/// <summary>What the visitor was told.</summary>
internal enum ScanAnswer
{
    Admitted = 1,
    Left = 2,
    Absent = 3,
    Unconfirmed = 4,
    Revoked = 5,
    Expired = 7,
    Early = 8,
    Duplicate = 12,
    Unknown = 15,
    Foreign = 16,
    Forged = 17,
}
