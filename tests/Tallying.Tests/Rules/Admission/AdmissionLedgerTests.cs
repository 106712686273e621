namespace Actors.Tallying.Tests.Rules;

public sealed class AdmissionLedgerTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);

    private readonly Guid _reader = Guid.NewGuid();
    private readonly SimulatedCertificate _certificate = new(
        new EntryRulesHistory(0, [EntryRules.CreateDefault("UTC")], HighestLimit: 1),
        _ => new TicketTerms(Type: null, ValidityStart: null, ValidityEnd: null, Revoked: false, Blocked: false)
    );

    [Fact]
    public async Task Receive_PassWithTenThousandScans_KeepsReadsAndStateBounded()
    {
        for (var minute = 0; minute < 10_000; minute++)
        {
            var question = CreateScan(minute, minute % 2 == 0 ? TallyEventType.Seen : TallyEventType.Exit);
            await _certificate.ReceiveAsync(question, question.Time);
        }

        Assert.Equal(0, _certificate.Log.ReadCount);
        var now = s_noon.AddDays(9);

        var late = await _certificate.ReceiveAsync(CreateScan(4_999.5, TallyEventType.Seen), now);

        var conflict = Assert.Single(_certificate.Totals.Conflicts);
        Assert.Equal(s_noon.AddMinutes(5_000), _certificate.Log.Events[conflict.Key].Time);
        Assert.Equal(1, _certificate.Log.ReadCount);
        Assert.InRange(_certificate.Log.ReturnedCount, 1, 8);

        await _certificate.ReceiveAsync(CreateScan(5_001, TallyEventType.Undo, late.EventId), now);

        Assert.Empty(_certificate.Totals.Conflicts);
        Assert.Equal(3, _certificate.Log.ReadCount);
        Assert.InRange(_certificate.Log.ReturnedCount, 2, 16);
        Assert.InRange(ColumnTypes.ToJson(_certificate.State).Length, 1, 600);
    }

    [Fact]
    public async Task Undo_OfTheExit_ReinstatesTheAttendee()
    {
        var entry = await UploadOfflineAsync(0, TallyEventType.Seen);
        var exit = await UploadOfflineAsync(5, TallyEventType.Exit);

        var decision = await UndoAsync(exit);

        Assert.Equal((ScanEffect.CheckOutUndone, entry.EventId), (decision.Effect, decision.First!.EventId));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Undo_OfOneOfTwoEntries_LeavesTheOtherInside(int undoneFirst)
    {
        Scan[] entries =
        [
            await UploadOfflineAsync(10, TallyEventType.Seen),
            await UploadOfflineAsync(5, TallyEventType.Seen),
        ];
        var other = entries[1 - undoneFirst];

        var decision = await UndoAsync(entries[undoneFirst]);

        Assert.Equal((ScanEffect.None, other.EventId), (decision.Effect, decision.First!.EventId));
        Assert.Empty(_certificate.Totals.Conflicts);
        Assert.Equal(ScanEffect.CheckInUndone, (await UndoAsync(other)).Effect);
        Assert.Empty(_certificate.State.Zones);
    }

    [Fact]
    public async Task Undo_OfARefusal_ChangesNothing()
    {
        await UploadOfflineAsync(0, TallyEventType.Seen);
        var refused = await _certificate.ReceiveAsync(CreateScan(1, TallyEventType.Seen), s_noon.AddMinutes(1));

        Assert.Equal(ScanAnswer.Duplicate, refused.Answer);
        Assert.Equal(ScanEffect.None, (await UndoAsync(refused)).Effect);
    }

    private Task<Scan> UploadOfflineAsync(double minutes, TallyEventType type) =>
        _certificate.ReceiveAsync(CreateScan(minutes, type), s_noon.AddHours(1));

    private async Task<ScanDecision> UndoAsync(Scan target)
    {
        var before = _certificate.State;
        await _certificate.ReceiveAsync(CreateScan(60, TallyEventType.Undo, target.EventId), s_noon.AddHours(1));
        return ScanDecisions.ForUndo(target, before, new AdmissionChange(_certificate.State));
    }

    private Scan CreateScan(double minutes, TallyEventType type, Guid? related = null) =>
        new(
            Guid.NewGuid(),
            _reader,
            "Gate",
            "fair",
            s_noon.AddMinutes(minutes),
            type,
            related,
            s_noon.AddMinutes(minutes)
        );
}
