using static Actors.Tallying.Tests.Rules.Schedules;

namespace Actors.Tallying.Tests.Rules;

public sealed class MovedRulesTests
{
    private EntryRulesHistory _history = null!;

    private EntryRules Current => _history.GetCurrent();

    [Theory]
    [InlineData("19:30", "06:00", 7)]
    [InlineData("22:00", "06:00", 7)]
    [InlineData("19:00", "04:00", 5)]
    [InlineData("20:00", "08:00", 8)]
    [InlineData("18:00", "16:00", 4)]
    public void Move_ToLongerNightsAndBack_TheDayAndItsTicketsFollow(string start, string end, int dayEnds)
    {
        Start(Days(17, 19, "19:00", "03:00"), new TicketType("first", Windows: [Day(17)]));

        Move(Days(18, 20, start, end));
        Move(Days(18, 20, start, end));
        Assert.Equal(new TimeOnly(dayEnds, 0), Current.Zones[0].DayEnds);
        Assert.Equal([new TimeWindow(At(18, dayEnds), At(19, dayEnds))], Current.Types[0].Windows!);
        Assert.False(new EventHours(Current).IsCutByDayEnd);

        Move(Days(17, 19, "19:00", "03:00"));
        Assert.Equal([Day(17)], Current.Types[0].Windows!);
    }

    [Fact]
    public void Move_WithAChosenEndOfTheDay_KeepsIt()
    {
        Start(Days(17, 19, "19:00", "02:00"));
        Store(Current with { Zones = [new Zone(Zone.MainId, DayEnds: new(3, 0))] });

        Move(Days(17, 19, "19:00", "06:00"));

        Assert.Equal(new TimeOnly(3, 0), Current.Zones[0].DayEnds);
        Assert.True(new EventHours(Current).IsCutByDayEnd);
    }

    [Theory]
    [InlineData("Friday pass", "Saturday pass")]
    [InlineData("Vendredi 19 mars", "Samedi 20 mars")]
    [InlineData("FRIDAY", "SATURDAY")]
    [InlineData("Fri", "Sat")]
    [InlineData("Fri 19 Mar", "Sat 20 Mar")]
    [InlineData("Pass ven.", "Pass sam.")]
    [InlineData("Tarif FR", "Tarif FR")]
    [InlineData("Day 3", "Day 3")]
    [InlineData("Fridays for Future", "Fridays for Future")]
    public void Move_ByOneDayAndRepeated_MovesAndRenamesOnce(string name, string expected)
    {
        Start(Days(17, 19), new TicketType("last", name, Windows: [Day(19)]));

        Move(Days(18, 20));
        Move(Days(18, 20));

        Assert.Equal(expected, Current.Types[0].Name);
        Assert.Equal([Day(20)], Current.Types[0].Windows!);
    }

    [Fact]
    public void Move_OntoASkippedHourAndBack_Restores()
    {
        var night = new TimeWindow(At(20, 22), At(21, 2));
        Start(Days(20, 20), new TicketType("night", Windows: [night]));

        Move(Days(27, 27));
        Assert.Equal([new TimeWindow(At(27, 22), At(28, 3))], Current.Types[0].Windows!);

        Move(Days(20, 20));
        Assert.Equal([night], Current.Types[0].Windows!);
    }

    [Fact]
    public void Move_ADayAddedInFront_KeepsDayTicketsAndExtendsFullPasses()
    {
        Start(Days(17, 18), new("day-1", "Day 1", Windows: [Day(17)]), new("all", Windows: [Day(17), Day(18)]));

        Move(Days(16, 18));

        Assert.Equal(("Day 2", Day(17)), (Current.Types[0].Name, Current.Types[0].Windows![0]));
        Assert.Equal([Day(16), Day(17), Day(18)], Current.Types[1].Windows!);
    }

    [Fact]
    public void Move_ShortenedAndBack_TellsTheTypesApartAgain()
    {
        var all = new TimeWindow(At(17), At(20));
        var two = new TimeWindow(At(17), At(19));
        Start(Days(17, 19), new("all", Windows: [all]), new("two", Windows: [two]), new("last", Windows: [Day(19)]));

        Move(Days(17, 18));
        Assert.Equal([two, two, Day(19)], Current.GetWindows());
        Assert.True(MovedRules.IsOutsideEvent(Current.Types[2].Windows, Current));

        Move(Days(17, 19));
        Assert.Equal([all, two, Day(19)], Current.GetWindows());
    }

    [Fact]
    public void Move_AfterTheDatesWereSavedOneByOne_MovesOnlyWhatWasNotCorrected()
    {
        Start(Days(17, 19), new("first", Windows: [Day(17)]), new("second", Windows: [Day(18)]));
        Store(Current with { Event = Days(17, 20) });
        Store(Current with { Event = Days(18, 20) });
        Store(EntryRulesEditor.Apply(Current, new(Types: [new("first", Windows: [Day(18)])])));

        Move(Current.Event);

        Assert.Equal([Day(18), Day(19)], Current.GetWindows());
    }

    [Fact]
    public void Move_AfterATimeWithoutDates_LeavesWhatIsAlreadyOnTheNewOnes()
    {
        Start(Days(10, 11), new("old", Windows: [Day(10)]), new("new", Windows: [Day(18)]));

        Move(new EventDetails("Europe/Paris"));
        Move(Days(17, 18));

        Assert.Equal([Day(17), Day(18)], Current.GetWindows());
    }

    [Fact]
    public void Move_ToLaterHoursInLondon_KeepsTheMarginsAndWholeDays()
    {
        Start(
            Days(17, 17, "19:00", "21:00"),
            new("doors", Windows: [new(At(17, 18), At(17, 22))]),
            new("day", Windows: [Day(17)])
        );

        Move(Days(17, 17, "20:00", "01:00") with { TimeZone = "Europe/London" });

        Assert.Equal([new(At(17, 20), At(18, 3)), new TimeWindow(At(17, 5), At(18, 5))], Current.GetWindows());
    }

    [Fact]
    public void Move_AClosedZone_StaysClosedAndReopensOnTheNewDates()
    {
        Start(Days(17, 17));
        Store(Current with { Zones = [Current.Zones[0] with { Windows = [Day(17)] }] });
        Store(Current with { Zones = [Current.Zones[0] with { Windows = [] }] });

        Move(Days(29, 29));

        Assert.Empty(Current.GetWindows());
        Assert.Equal([Day(29)], MovedRules.GetTimesForReopening(_history, Zone.MainId)!);
    }

    [Fact]
    public void Move_OwnValidity_KeepsADistantStartAndAClosedReader()
    {
        Start(Days(17, 17));
        var timeline = new EventTimeline(_history, Days(24, 24));
        var reader = new ReaderInfo("fair", "Gate", [], Tally: true, OfflineRoster: false, At(1), At(18));

        Assert.Equal(reader with { ValidityEnd = At(25) }, ReaderRules.Move(reader, timeline, now: At(2)));
        Assert.Equal(reader, ReaderRules.Move(reader, timeline, now: At(19)));
    }

    [Theory]
    [InlineData(1, "Pass 1 mars", 2, "Pass 2 mars")]
    [InlineData(1, "Lundi 1er mars", 2, "Mardi 2 mars")]
    [InlineData(2, "Mardi 2 mars", 1, "Lundi 1er mars")]
    public void Copy_FromOrToTheFirstOfAMonth_KnowsTheFrenchOrdinal(int from, string name, int to, string expected)
    {
        Start(Days(from, from + 1), new TicketType("first", name, Windows: [Day(from)]));

        var copy = new DateShift(Current, new DateOnly(2027, 3, to)).CreateChange(Current);

        Assert.Equal(expected, Assert.Single(copy.Types!).Name);
    }

    [Fact]
    public void Copy_ToOtherWeekdays_RenamesLikeAMove()
    {
        Start(Days(17, 19), new TicketType("last", "Vendredi 19 mars", Windows: [Day(19)]));

        var copy = new DateShift(Current, new DateOnly(2027, 3, 25)).CreateChange(Current);

        Assert.Equal("Samedi 27 mars", Assert.Single(copy.Types!).Name);
    }

    private void Start(EventDetails details, params TicketType[] types) =>
        _history = new(Revision: 1, [CreateRules(details, types)], HighestLimit: 1);

    private void Move(EventDetails schedule) => Store(MovedRules.Create(_history, new MoveEvent(schedule)));

    private void Store(EntryRules rules) =>
        _history = EntryRulesEditor.AddVersion(_history, rules, Current.From.AddHours(1));
}
