namespace Actors.Tallying.Tests.Rules;

public sealed class AdmissionDirectionTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly ReaderInfo s_entryReader = new("fair", "Gate", [], true, false, null, null);

    [Theory]
    [InlineData(ReaderDirection.Entry, true, false)]
    [InlineData(ReaderDirection.Exit, false, true)]
    [InlineData(ReaderDirection.Both, true, true)]
    public void AllowsScan_EachDirection_AllowsItsScansAndAnUndo(ReaderDirection direction, bool entry, bool exit)
    {
        var reader = s_entryReader with { Direction = direction };

        Assert.Equal(entry, DirectionRules.AllowsScan(reader, TallyEventType.Seen, s_noon));
        Assert.Equal(exit, DirectionRules.AllowsScan(reader, TallyEventType.Exit, s_noon));
        Assert.True(DirectionRules.AllowsScan(reader, TallyEventType.Undo, s_noon));
    }

    [Theory]
    [InlineData(-1, false)]
    [InlineData(0, true)]
    [InlineData(59, true)]
    [InlineData(60, false)]
    public void AllowsScan_ReaderWasAnExitForAnHour_AllowsTheExitsOfThatHour(int minutes, bool expected)
    {
        var reader = Save(s_entryReader, ReaderDirection.Exit, s_noon);
        reader = Save(reader, ReaderDirection.Entry, s_noon.AddHours(1));

        Assert.Equal(expected, DirectionRules.AllowsScan(reader, TallyEventType.Exit, s_noon.AddMinutes(minutes)));
    }

    [Fact]
    public void GetPastDirectionsAfterSave_NewReaderOrSameDirection_AddsNothing()
    {
        Assert.Empty(DirectionRules.GetPastDirectionsAfterSave(stored: null, ReaderDirection.Exit, s_noon));
        Assert.Empty(DirectionRules.GetPastDirectionsAfterSave(s_entryReader, ReaderDirection.Entry, s_noon));
    }

    [Fact]
    public void GetPastDirectionsAfterSave_ManyChanges_KeepsTheNewest()
    {
        var reader = s_entryReader;
        for (var minute = 1; minute <= 40; minute++)
        {
            var direction = minute % 2 == 0 ? ReaderDirection.Entry : ReaderDirection.Exit;
            reader = Save(reader, direction, s_noon.AddMinutes(minute));
        }

        Assert.Equal(Enumerable.Range(9, 32), reader.PastDirections!.Select(past => past.Until.Minute));
    }

    private static ReaderInfo Save(ReaderInfo reader, ReaderDirection direction, DateTimeOffset now) =>
        reader with
        {
            Direction = direction,
            PastDirections = DirectionRules.GetPastDirectionsAfterSave(reader, direction, now),
        };
}
