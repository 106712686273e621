namespace Actors.Tallying.Tests.Rules;

public sealed class NightlyCheckOutTests
{
    private static readonly EntryRules s_undated = EntryRules.CreateDefault("UTC");
    private static readonly EventDetails s_weekend = new("UTC", new(2030, 6, 1), new(2030, 6, 2));
    private static readonly Zone s_checkedOut = new(Zone.MainId, DayEnds: new(4, 0), CheckOut: true);

    [Theory]
    [InlineData(1, "09:00", "18:00", null)]
    [InlineData(1, "19:00", "09:00", null)]
    [InlineData(1, "12:00", "12:00", null)]
    [InlineData(2, "19:00", "09:00", null)]
    [InlineData(2, "22:00", "06:00", null)]
    [InlineData(3, "18:00", "16:00", null)]
    [InlineData(2, "09:00", "18:00", "04:00")]
    [InlineData(3, "22:00", "06:00", "07:00")]
    [InlineData(3, "03:00", "11:00", "00:00")]
    public void Apply_Dates_TurnsItOnOutsideTheHoursOfSeveralDays(int lastDay, string start, string end, string? dayEnd)
    {
        var details = s_weekend with
        {
            EndDate = new(2030, 6, lastDay),
            StartTime = Parse(start),
            EndTime = Parse(end),
        };

        var main = EntryRulesEditor.Apply(s_undated, new(Event: details)).Zones[0];

        Assert.Equal(dayEnd is null ? new Zone(Zone.MainId) : s_checkedOut with { DayEnds = Parse(dayEnd) }, main);
    }

    [Fact]
    public void Apply_SessionsOnASecondDate_TurnsItOn()
    {
        var start = new DateTimeOffset(2030, 6, 1, 10, 0, 0, TimeSpan.Zero);

        var rules = EntryRulesEditor.Apply(s_undated, new(Sessions: new(new(start, start.AddDays(7)))));

        Assert.Equal(s_checkedOut, rules.Zones[0]);
    }

    [Fact]
    public void Apply_AfterTheOrganiserChoseOtherwise_LeavesItOff()
    {
        var chosen = s_undated with { Zones = [new Zone(Zone.MainId, IsCheckOutChosen: true)] };

        Assert.False(EntryRulesEditor.Apply(chosen, new(Event: s_weekend)).Zones[0].CheckOut);
    }

    [Fact]
    public void Apply_NewZoneInAnEventWithoutCheckOut_TurnsItOnOnlyThere()
    {
        var weekend = s_undated with { Event = s_weekend };

        var rules = EntryRulesEditor.Apply(weekend, new(Zones: [new Zone("hall")]));

        Assert.Equal([new Zone(Zone.MainId), s_checkedOut with { Id = "hall" }], rules.Zones.ToList());
    }

    private static TimeOnly Parse(string time) => TimeOnly.Parse(time, CultureInfo.InvariantCulture);
}
