using System.Diagnostics.CodeAnalysis;

namespace Actors.Unit.Tests.Tallying.Scans;

public sealed class ExitRulesTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly CertificateInfo s_validCertificate = new(
        Guid.NewGuid(),
        "fair",
        [],
        [],
        ValidityStart: null,
        ValidityEnd: null,
        Version: 1,
        Revoked: false,
        ""
    );

    private VisitState _visit = new();

    [Fact]
    public void Exit_WhileInside_EndsTheVisitAndAllowsReentry()
    {
        var entry = CreateEvent(0);
        Assert.Equal(ScanOutcome.First, ApplyScan(entry));
        var exit = CreateEvent(10, TallyEventType.Exit);
        Assert.Equal(ScanOutcome.Left, ApplyScan(exit));
        Assert.Equal(ScanOutcome.Absent, ApplyScan(CreateEvent(11, TallyEventType.Exit)));
        Assert.Equal(ScanOutcome.First, ApplyScan(CreateEvent(20)));
        Assert.Equal(ScanOutcome.Duplicate, ApplyScan(CreateEvent(21)));

        // Resent events keep their original outcomes, even though the attendee has entered again since.
        Assert.Equal(ScanOutcome.First, ApplyScan(entry));
        Assert.Equal(ScanOutcome.Left, ApplyScan(exit));
    }

    [Fact]
    public void Exit_BeforeTheEntry_ReturnsAbsent()
    {
        ApplyScan(CreateEvent(10));
        Assert.Equal(ScanOutcome.Absent, ApplyScan(CreateEvent(9, TallyEventType.Exit)));
        Assert.NotNull(_visit.First);
    }

    [Theory]
    [InlineData(-5)]
    [InlineData(5)]
    [InlineData(10)]
    public void Scan_UploadedLateForAFinishedVisit_StartsNoNewVisit(int seconds)
    {
        var entry = CreateEvent(0);
        ApplyScan(entry);
        ApplyScan(CreateEvent(10, TallyEventType.Exit));
        var late = VisitRules.Decide(s_validCertificate, _visit, CreateEvent(seconds));
        Assert.Equal((ScanOutcome.Duplicate, entry.EventId), (late.Result.Outcome, late.Result.First!.EventId));
        Assert.Null(late.Next);
    }

    [Fact]
    public void Exit_WithAnExpiredCertificate_IsAllowed()
    {
        ApplyScan(CreateEvent(0));
        var expired = s_validCertificate with { ValidityEnd = s_noon.AddSeconds(5) };
        Assert.Equal(
            ScanOutcome.Left,
            VisitRules.Decide(expired, _visit, CreateEvent(10, TallyEventType.Exit)).Result.Outcome
        );
        Assert.Equal(
            ScanOutcome.Foreign,
            VisitRules
                .Decide(s_validCertificate with { Campaign = "other" }, _visit, CreateEvent(10, TallyEventType.Exit))
                .Result.Outcome
        );
    }

    [Fact]
    public void Undo_OfTheEntry_LetsTheNextScanCountAsTheFirst()
    {
        var entry = CreateEvent(0);
        ApplyScan(entry);
        var undo = CreateEvent(1, TallyEventType.Undo, entry.EventId);
        Assert.Equal(ScanOutcome.Undone, ApplyScan(undo));
        Assert.Equal(ScanOutcome.Undone, ApplyScan(undo));
        Assert.Equal(ScanOutcome.First, ApplyScan(CreateEvent(2)));
        Assert.Equal(ScanOutcome.Undone, ApplyScan(undo));
    }

    [Fact]
    public void Undo_OfTheExit_ReopensTheVisit()
    {
        var (entry, exit) = (CreateEvent(0), CreateEvent(5, TallyEventType.Exit));
        ApplyScan(entry);
        ApplyScan(exit);
        Assert.Equal(ScanOutcome.Reinstated, ApplyScan(CreateEvent(6, TallyEventType.Undo, exit.EventId)));
        Assert.Equal(entry.EventId, _visit.First!.EventId);
        Assert.Equal(ScanOutcome.Duplicate, ApplyScan(CreateEvent(7)));
    }

    [Fact]
    public void Undo_OfADuplicate_ReturnsUnchanged()
    {
        ApplyScan(CreateEvent(0));
        var seen = CreateEvent(1);
        ApplyScan(seen);
        Assert.Equal(ScanOutcome.Unchanged, ApplyScan(CreateEvent(2, TallyEventType.Undo, seen.EventId)));
        Assert.Equal(ScanOutcome.Unknown, ApplyScan(CreateEvent(2, TallyEventType.Undo)));
    }

    [Fact]
    public void Undo_OfAnEarlierOfflineScan_RestoresThePreviousFirstScan()
    {
        var (online, offline) = (CreateEvent(10), CreateEvent(5));
        ApplyScan(online);
        ApplyScan(offline);
        Assert.Equal(offline.EventId, _visit.First!.EventId);
        Assert.Equal(ScanOutcome.Unchanged, ApplyScan(CreateEvent(11, TallyEventType.Undo, offline.EventId)));
        Assert.Equal(online.EventId, _visit.First!.EventId);
    }

    [Fact]
    public void Undo_OfBothScansOfAVisit_RemovesTheVisit()
    {
        var (online, offline) = (CreateEvent(10), CreateEvent(5));
        ApplyScan(online);
        ApplyScan(offline);
        Assert.Equal(ScanOutcome.Unchanged, ApplyScan(CreateEvent(11, TallyEventType.Undo, online.EventId)));
        Assert.Equal(ScanOutcome.Undone, ApplyScan(CreateEvent(12, TallyEventType.Undo, offline.EventId)));
        Assert.Null(_visit.First);
    }

    [Fact]
    [SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
    public void Decide_AnyHistory_KeepsTheInsideCountConsistent()
    {
        var random = new Random(41);
        for (var round = 0; round < 2_000; round++)
        {
            _visit = new VisitState();
            var (inside, past) = (0, new List<Scan>());
            for (var i = random.Next(1, 40); i > 0; i--)
            {
                var next = random.Next(4) switch
                {
                    0 => CreateEvent(random.Next(20), TallyEventType.Exit),
                    1 when past.Count > 0 => CreateEvent(
                        random.Next(20),
                        TallyEventType.Undo,
                        past[random.Next(past.Count)].EventId
                    ),
                    _ => CreateEvent(random.Next(20)),
                };
                inside += ApplyScan(next) switch
                {
                    ScanOutcome.First or ScanOutcome.Reinstated => 1,
                    ScanOutcome.Left or ScanOutcome.Undone => -1,
                    _ => 0,
                };
                past.Add(next);
                Assert.Equal(_visit.First is null ? 0 : 1, inside);
                Assert.True(
                    _visit.Closed.Count <= VisitState.MaxHistoryEntries
                        && _visit.Undone.Count <= VisitState.MaxHistoryEntries
                );
            }
        }
    }

    private ScanOutcome ApplyScan(Scan scan)
    {
        var decision = VisitRules.Decide(s_validCertificate, _visit, scan);
        _visit = decision.Next ?? _visit;
        return decision.Result.Outcome;
    }

    private static Scan CreateEvent(int seconds, TallyEventType type = TallyEventType.Seen, Guid? related = null) =>
        new(Guid.NewGuid(), Guid.NewGuid(), "Gate", "fair", s_noon.AddSeconds(seconds), type, related);
}
