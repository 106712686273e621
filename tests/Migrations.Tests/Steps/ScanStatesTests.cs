using Actors.Migrations.Scans;

namespace Actors.Migrations.Tests;

/// <summary>Each test stores one ticket's scans as 0.1 did, with counts that include all of them.</summary>
public sealed class ScanStatesTests : IDisposable
{
    private static readonly Guid s_ticket = Guid.NewGuid();
    private static readonly Guid s_reader = Guid.NewGuid();

    private readonly OldDatabase _database = new("1.0/110-counts");
    private int _lastNumber;

    public ScanStatesTests() =>
        Data.Execute(
            """
            INSERT INTO tally_certificate (
              certificate, campaign, change, code, version, revoked, data, metadata, qr_text)
            VALUES (@ticket, 'fair', 1, 'CODE', 1, FALSE, '[]', '[]', '')
            """,
            new { ticket = s_ticket }
        );

    private StoredData Data => _database.Data;

    private AdmissionState State =>
        ScanJson.Read<AdmissionState>(
            Data.Scalar<string>("SELECT state FROM tally_event ORDER BY number DESC LIMIT 1")
        )!;

    private ScanCounts Counts
    {
        get
        {
            var zone = Data.States.Find(CountCorrections.StateName, "campaign:fair")!["Zones"]![0]!;
            return new((int)zone["Entries"]!, (int)zone["Exits"]!, (int)zone["Stays"]![0]!["Count"]!);
        }
    }

    private List<EntryConflict> Conflicts =>
        [
            .. Data.Query("SELECT conflicts FROM tally_event WHERE conflicts IS NOT NULL")
                .SelectMany(row => ScanJson.Read<ConflictChange>(row.Get<string>("conflicts"))!.Opened),
        ];

    public void Dispose() => _database.Dispose();

    [Fact]
    public void Run_OfflineDuplicate_IsAConflictThatAddsAnEntryButNoVisitor()
    {
        var first = Add(ScanType.Entry, ScanOutcome.First, minute: 1);
        var second = Add(ScanType.Entry, ScanOutcome.Duplicate, minute: 2, isOffline: true, first: first);
        Add(ScanType.Entry, ScanOutcome.Duplicate, minute: 3, first: first);

        Convert(entries: 1, exits: 0);

        Assert.Equal([new EntryConflict(second, "main", ScanAnswer.Duplicate, first)], Conflicts);
        Assert.Equal(new(Entries: 2, Exits: 0, Inside: 1), Counts);
        Assert.Equal(first.EventId, State.Zones.Single().EarlierEntry!.Id);
    }

    [Fact]
    public void Run_ScanAfterTheStoredCounts_IsLeftToTheGrain()
    {
        var first = Add(ScanType.Entry, ScanOutcome.First, minute: 1);
        Add(ScanType.Entry, ScanOutcome.Duplicate, minute: 2, isOffline: true, first: first);

        Convert(entries: 1, exits: 0, cursor: GetPosition(number: 1));

        Assert.Equal(new(Entries: 1, Exits: 0, Inside: 1), Counts);
        Assert.Equal(2, Data.Scalar<int>("SELECT sum(counts ->> 'entries') FROM tally_event"));
    }

    [Fact]
    public void Run_OfflineDuplicateWhoseFirstEntryWasUndone_LeavesTheTicketUnused()
    {
        var first = Add(ScanType.Entry, ScanOutcome.First, minute: 1);
        Add(ScanType.Entry, ScanOutcome.Duplicate, minute: 2, isOffline: true, first: first);
        Add(ScanType.Undo, ScanOutcome.Undone, minute: 3, related: first);

        Convert(entries: 0, exits: 0);

        Assert.Empty(State.Zones);
        Assert.Equal(default, Counts);
        Assert.Equal(0, Data.Scalar<int>("SELECT count(passage) FROM tally_event"));
    }

    [Fact]
    public void Run_UndoThatHadNoEffect_GetsNone()
    {
        var entry = Add(ScanType.Entry, ScanOutcome.First, minute: 1);
        Add(ScanType.Exit, ScanOutcome.Left, minute: 2);
        Add(ScanType.Undo, ScanOutcome.Unchanged, minute: 3, related: entry);

        Convert(entries: 1, exits: 1);

        Assert.Equal(entry.EventId, State.Zones.Single().LastEntry!.Id);
        Assert.Equal(new(Entries: 1, Exits: 1, Inside: 0), Counts);
    }

    [Fact]
    public void Run_ResolvedConflictOfAnEntryThatArrivedAfterTheExit_StaysResolved()
    {
        var first = Add(ScanType.Entry, ScanOutcome.First, minute: 2);
        Add(ScanType.Exit, ScanOutcome.Left, minute: 3);
        var earlier = Add(ScanType.Entry, ScanOutcome.Duplicate, minute: 1, isOffline: true, first: first);
        Add(ScanType.Resolution, (ScanOutcome)14, minute: 4, related: earlier);

        Convert(entries: 1, exits: 1);

        Assert.Equal(
            Conflicts.Single().Entry.EventId,
            Data.Scalar<Guid>("SELECT related_event FROM tally_event WHERE type = 7")
        );
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public void Run_OfflineEntryWithAnExpiredTicket_CountsAsTheLastReleaseShowedIt(bool hasVersion1Run, int expected)
    {
        Add(ScanType.Entry, ScanOutcome.Expired, minute: 1, isOffline: true);
        Data.Execute(
            "INSERT INTO setting SELECT 'tally-lists-migrated', x'01' WHERE @hasVersion1Run",
            new { hasVersion1Run }
        );

        Convert(entries: 0, exits: 0);

        Assert.Equal(new(Entries: expected, Exits: 0, Inside: expected), Counts);
        Assert.Equal(expected, Conflicts.Count(conflict => conflict.Reason == ScanAnswer.Expired));
    }

    [Fact]
    public void Run_TicketWhoseCountsVersion1HasCorrected_IsNotCorrectedTwice()
    {
        var first = Add(ScanType.Entry, ScanOutcome.First, minute: 1);
        Add(ScanType.Entry, ScanOutcome.Duplicate, minute: 2, isOffline: true, first: first);
        Add(ScanType.Revocation, ScanOutcome.Unchanged, minute: 3);
        Data.Execute(
            """
            INSERT INTO setting VALUES ('tally-lists-migrated', x'01');
            UPDATE tally_event SET state = '{"zones":[]}', counts = '{"zone":"main","entries":1,"exits":0,"inside":[]}'
            WHERE number = 3
            """
        );

        Convert(entries: 1, exits: 0);

        Assert.Equal(new(Entries: 2, Exits: 0, Inside: 1), Counts);
        Assert.Equal(2, Data.Scalar<int>("SELECT sum(counts ->> 'entries') FROM tally_event"));
        Assert.Single(Conflicts);
    }

    [Fact]
    public void Run_TicketOfWhichRetentionKeptOnlyARefusal_StaysUsedAndRevoked()
    {
        var earlier = Add(ScanType.Entry, ScanOutcome.First, minute: 1);
        var exit = Add(ScanType.Exit, ScanOutcome.Left, minute: 2);
        var entry = Add(ScanType.Entry, ScanOutcome.First, minute: 3);
        Add(ScanType.Entry, ScanOutcome.Revoked, minute: 4);
        var visit = ScanJson.Write(new OldVisit(entry, Revoked: true, [new(earlier, exit.EventId, exit.Time)]));
        Data.Execute("DELETE FROM tally_event WHERE number < 4; UPDATE tally_event SET visit = @visit", new { visit });

        Convert(entries: 2, exits: 1);

        Assert.Equal(
            [earlier.EventId, exit.EventId, entry.EventId],
            Data.Query("SELECT event_id FROM tally_event WHERE passage IS NOT NULL ORDER BY id")
                .Select(row => row.Get<Guid>("event_id"))
        );
        Assert.Equal(entry.EventId, State.Zones.Single().LastEntry!.Id);
        Assert.True(State.Revoked);
        Assert.Equal(new(Entries: 2, Exits: 1, Inside: 1), Counts);
    }

    [Fact]
    public void Run_DisplacingEntryWhosePredecessorRetentionDeleted_IsInsideOnce()
    {
        var displaced = Add(ScanType.Entry, ScanOutcome.First, minute: 2);
        var entry = Add(ScanType.Entry, ScanOutcome.Duplicate, minute: 1, isOffline: true);
        Data.Execute(
            "DELETE FROM tally_event WHERE number = 1; UPDATE tally_event SET displaced = @displaced, visit = @visit",
            new
            {
                displaced = ScanJson.Write(displaced),
                visit = ScanJson.Write(new OldVisit(entry, Revoked: false, [])),
            }
        );

        Convert(entries: 1, exits: 0);

        Assert.Equal(1, Counts.Inside);
    }

    private static long GetPosition(int number) => OldDatabase.Now.AddHours(number).ToUnixTimeSeconds() * 1_000_000;

    private FirstScan Add(
        ScanType type,
        ScanOutcome outcome,
        int minute,
        bool isOffline = false,
        FirstScan? first = null,
        FirstScan? related = null
    )
    {
        var scan = new FirstScan(Guid.NewGuid(), s_reader, "North", OldDatabase.Now.AddMinutes(minute));
        _lastNumber++;
        Data.Insert(
            "tally_event",
            """
            campaign, id, certificate, number, event_id, type, related_event, reader, reader_name, offline, reader_time,
            clock_offset, received_at, time, outcome, first
            """,
            [
                [
                    "fair",
                    GetPosition(_lastNumber),
                    s_ticket,
                    _lastNumber,
                    scan.EventId,
                    (int)type,
                    related?.EventId,
                    s_reader,
                    scan.ReaderName,
                    isOffline,
                    scan.Time,
                    0,
                    scan.Time,
                    scan.Time,
                    (int)outcome,
                    ScanJson.Write(first),
                ],
            ]
        );
        return scan;
    }

    private void Convert(int entries, int exits, long cursor = long.MaxValue)
    {
        var counts = new JsonObject
        {
            ["Cursor"] = cursor,
            ["Entries"] = entries,
            ["Exits"] = exits,
            ["Gates"] = new JsonArray(),
            ["Quarters"] = new JsonArray(),
        };
        Data.States.Insert("campaign-counts", [("campaign:fair", counts)]);

        new ZoneCounts().Run(Data);
        new ExpiredPassages().Run(Data);
        new ScanStates().Run(Data);
    }
}
