namespace Actors.Tallying.Tests.Rules;

/// <summary>Tests the dates of an event whose sessions come and go.</summary>
public sealed class EventDatesTests
{
    private static readonly DateTimeOffset s_now = new(2030, 5, 1, 10, 0, 0, TimeSpan.Zero);

    private EntryRulesHistory _history = new(Revision: 0, [EntryRules.CreateDefault("UTC")], HighestLimit: 1);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Apply_LastSessionDeleted_RestoresTheOwnDatesWithoutAMove(bool hasDates)
    {
        EventDetails own = hasDates
            ? new("UTC", new(2030, 6, 1), new(2030, 6, 1), StartTime: new(10, 0), EndTime: new(12, 0))
            : new("UTC");
        Change(new(Event: own));
        Change(new(Sessions: new(new(s_now, s_now.AddDays(14)))));
        Change(new(Event: new("UTC", Venue: "Annex")));
        Change(new(Sessions: new(new(s_now, s_now.AddHours(1)))));

        Change(new(Sessions: new(Times: null)));

        Assert.Equal(own with { Venue = "Annex" }, _history.GetCurrent().Event);
        Assert.Equal(new Zone(Zone.MainId), _history.GetCurrent().Zones[0]);
        Assert.Null(MovedRules.FindLastMove(_history));
    }

    [Fact]
    public void Apply_LastSessionDeleted_KeepsACheckOutThatStaffTurnedOn()
    {
        var zone = new Zone(Zone.MainId, DayEnds: new(4, 0), CheckOut: true);
        Change(new(Sessions: new(new(s_now, s_now.AddHours(1)))));
        Change(new(Zones: [zone]));

        Change(new(Sessions: new(Times: null)));

        Assert.Equal(zone, _history.GetCurrent().Zones[0]);
    }

    private void Change(EntryRulesChange change) =>
        _history = EntryRulesEditor.AddVersion(_history, EntryRulesEditor.Apply(_history, change), s_now);
}
