namespace Actors.Unit.Tests.Tallying.Admission;

/// <summary>Tests how the rows of version 0.1.0 are interpreted and recounted.</summary>
public sealed class AdmissionMigrationTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);

    private readonly Guid _reader = Guid.NewGuid();
    private readonly List<TallyRow> _rows = [];

    [Theory]
    [InlineData(TallyEventType.Seen, ScanOutcome.First, false, 0, ScanAnswer.Admitted, null)]
    [InlineData(TallyEventType.Seen, ScanOutcome.Duplicate, false, 5, ScanAnswer.Duplicate, null)]
    [InlineData(TallyEventType.Seen, ScanOutcome.Duplicate, false, 6, ScanAnswer.Admitted, null)]
    [InlineData(TallyEventType.Seen, ScanOutcome.Duplicate, true, 0, ScanAnswer.Admitted, null)]
    [InlineData(TallyEventType.Seen, ScanOutcome.Revoked, false, 0, ScanAnswer.Revoked, null)]
    [InlineData(TallyEventType.Seen, ScanOutcome.Revoked, true, 0, ScanAnswer.Admitted, ScanAnswer.Revoked)]
    [InlineData(TallyEventType.Seen, ScanOutcome.Unknown, true, 60, ScanAnswer.Unknown, null)]
    [InlineData(TallyEventType.Seen, ScanOutcome.Foreign, true, 60, ScanAnswer.Foreign, null)]
    [InlineData(TallyEventType.Exit, ScanOutcome.Absent, false, 0, ScanAnswer.Absent, null)]
    [InlineData(TallyEventType.Exit, ScanOutcome.Absent, true, 0, ScanAnswer.Left, null)]
    [InlineData(TallyEventType.Refused, ScanOutcome.Expired, true, 60, ScanAnswer.Expired, null)]
    [InlineData(TallyEventType.Refused, ScanOutcome.Absent, false, 0, ScanAnswer.Direction, null)]
    [InlineData(TallyEventType.Undo, ScanOutcome.Undone, true, 0, null, null)]
    public void Complete_StoredScan_GetsTheAnswerThatTheDoorGave(
        TallyEventType type,
        ScanOutcome outcome,
        bool isOffline,
        int secondsLate,
        ScanAnswer? answer,
        ScanAnswer? objection
    )
    {
        var stored = CreateScan(0, type) with { Offline = isOffline, ReceivedAt = s_noon.AddSeconds(secondsLate) };

        var scan = LegacyScans.Complete(stored, ScanDecisions.FromOutcome(outcome));

        Assert.Equal((answer, objection), (scan.Answer, scan.Terms?.Objection));
        Assert.Equal(answer == ScanAnswer.Admitted, scan.Terms is not null);
    }

    [Fact]
    public void Complete_PromptScanThatDisplacedAnother_WasAdmitted()
    {
        var displaced = Passage.From(CreateScan(1)).ToFirstScan();

        var scan = LegacyScans.Complete(CreateScan(0), new ScanDecision(ScanOutcome.Duplicate, First: null, displaced));

        Assert.Equal(ScanAnswer.Admitted, scan.Answer);
    }

    [Fact]
    public void Create_ScansInOrder_NeedNoCorrection()
    {
        var entry = CreateScan(0);
        AddRow(entry, ScanOutcome.First, inside: entry);
        AddRow(CreateScan(1), ScanOutcome.Duplicate, inside: entry);
        var exit = CreateScan(2, TallyEventType.Exit);
        AddRow(exit, ScanOutcome.Left, inside: null);
        AddRow(CreateScan(3, TallyEventType.Undo, exit.EventId), ScanOutcome.Reinstated, inside: entry);

        var migration = LegacyMigration.Create(_rows);

        Assert.Null(migration.Correction);
        Assert.True(migration.State.GetVisit(Zone.MainId).EndsWithEntry);
    }

    [Fact]
    public void Create_ExitThatArrivedBeforeItsOfflineEntry_ChecksTheAttendeeOut()
    {
        var entry = CreateScan(0) with { Offline = true };
        AddRow(CreateScan(30, TallyEventType.Exit) with { Offline = true }, ScanOutcome.Absent, inside: null);
        AddRow(entry, ScanOutcome.First, inside: entry);

        var migration = LegacyMigration.Create(_rows);

        Assert.False(migration.State.GetVisit(Zone.MainId).EndsWithEntry);
        Assert.Equal((0, 1), (migration.Correction!.Entries, migration.Correction.Exits));
        Assert.Equal(new InsideCount(Until: null, -1), Assert.Single(migration.Correction.Inside));
    }

    [Fact]
    public void Create_TwoOfflineDoors_CountsTheSecondEntryButOneAttendee()
    {
        var entry = CreateScan(0);
        AddRow(entry, ScanOutcome.First, inside: entry);
        AddRow(CreateScan(1) with { Offline = true }, ScanOutcome.Duplicate, inside: entry);

        var correction = LegacyMigration.Create(_rows).Correction!;

        Assert.Equal((1, 0), (correction.Entries, correction.Exits));
        Assert.Empty(correction.Inside);
    }

    [Fact]
    public void Create_EntryDeletedByRetention_KeepsTheAttendeeInside()
    {
        var deleted = CreateScan(0);
        AddRow(CreateScan(1), ScanOutcome.Duplicate, inside: deleted);

        var migration = LegacyMigration.Create(_rows);

        Assert.Null(migration.Correction);
        Assert.Equal(deleted.EventId, migration.State.GetVisit(Zone.MainId).LastEntry!.Id);
    }

    [Theory]
    [InlineData(TallyEventType.Exit, ScanOutcome.Left)]
    [InlineData(TallyEventType.Undo, ScanOutcome.Undone)]
    [InlineData(TallyEventType.Undo, ScanOutcome.Reinstated)]
    public void Create_OnlyTheNewestRowSurvivedRetention_NeedsNoCorrection(TallyEventType type, ScanOutcome outcome)
    {
        Guid? deletedTarget = type == TallyEventType.Undo ? Guid.NewGuid() : null;
        AddRow(CreateScan(5, type, deletedTarget), outcome, outcome == ScanOutcome.Reinstated ? CreateScan(0) : null);

        Assert.Null(LegacyMigration.Create(_rows).Correction);
    }

    /// <param name="inside">The entry that started the visit which is open after the row, or null.</param>
    private void AddRow(Scan scan, ScanOutcome outcome, Scan? inside)
    {
        var decision = ScanDecisions.FromOutcome(outcome);
        var first = inside is null ? null : Passage.From(inside).ToFirstScan();
        _rows.Add(
            new TallyRow(Guid.Empty, _rows.Count + 1, LegacyScans.Complete(scan, decision), decision, State: null)
            {
                Counts = LegacyScans.GetCounts(outcome),
                LegacyVisit = new LegacyVisitState(first, Revoked: false),
            }
        );
    }

    private Scan CreateScan(int minutes, TallyEventType type = TallyEventType.Seen, Guid? related = null)
    {
        var time = s_noon.AddMinutes(minutes);
        return new Scan(Guid.NewGuid(), _reader, "Gate", "fair", time, type, related, time, ReceivedAt: time);
    }
}
