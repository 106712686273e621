namespace Actors.Tallying.Tests.Rules;

public sealed class AdmissionRulesEditorTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly EntryRules s_default = EntryRules.CreateDefault("UTC");
    private static readonly EntryRulesHistory s_empty = new(0, [s_default], HighestLimit: 1);

    [Fact]
    public void Apply_Zones_ReplacesKnownOnesInPlaceAndAppendsNewOnes()
    {
        var change = new EntryRulesChange(Zones: [new Zone("vip"), new Zone(Zone.MainId, "Hall")]);

        var rules = EntryRulesEditor.Apply(s_default, change);

        Assert.Equal([new Zone(Zone.MainId, "Hall"), new Zone("vip")], rules.Zones.ToList());
        Assert.Equal(s_default.Event, rules.Event);
    }

    [Fact]
    public void Apply_Types_AddsReplacesAndRemoves()
    {
        var before = s_default with { Types = [new("day", "Day"), new("vip", "VIP"), new("old")] };
        var change = new EntryRulesChange(
            Types: [new TicketType("vip", "Gold")],
            TypesToAdd: [new TicketType("day", "Ignored"), new TicketType("staff")],
            TypesToRemove: ["old", "absent"]
        );

        var rules = EntryRulesEditor.Apply(before, change);

        Assert.Equal([new TicketType("day", "Day"), new("vip", "Gold"), new("staff")], rules.Types.ToList());
    }

    [Theory]
    [InlineData(null, 30, true)]
    [InlineData(50, 50, true)]
    [InlineData(0, null, false)]
    public void Apply_MainCapacity_KeepsSetsOrRemovesIt(int? change, int? capacity, bool refuses)
    {
        var before = s_default with { Zones = [new Zone(Zone.MainId, Capacity: 30, RefuseWhenFull: true)] };

        var main = EntryRulesEditor.Apply(before, new EntryRulesChange(MainCapacity: change)).Zones[0];

        Assert.Equal((capacity, refuses), (main.Capacity, main.RefuseWhenFull));
    }

    [Theory]
    [InlineData(EntryRules.MaxZones, EntryRules.MaxTypes, EntryRules.MaxWindows, ChangeEntryRulesStatus.Saved)]
    [InlineData(EntryRules.MaxZones + 1, 0, 0, ChangeEntryRulesStatus.TooManyZones)]
    [InlineData(1, EntryRules.MaxTypes + 1, 0, ChangeEntryRulesStatus.TooManyTypes)]
    [InlineData(1, 0, EntryRules.MaxWindows + 1, ChangeEntryRulesStatus.TooManyWindows)]
    public void CheckLimits_AtOrAboveALimit_NamesTheExceededOne(
        int zones,
        int types,
        int windows,
        ChangeEntryRulesStatus expected
    ) => Assert.Equal(expected, EntryRulesEditor.CheckLimits(CreateRules(zones, types, windows)));

    [Fact]
    public void AreEqual_ComparesArraysByContent()
    {
        Assert.True(EntryRulesEditor.AreEqual(CreateRules(2, 2, 2), CreateRules(2, 2, 2)));
        Assert.False(EntryRulesEditor.AreEqual(CreateRules(2, 2, 2), CreateRules(2, 2, 3)));
    }

    [Fact]
    public void AddVersion_ClockWentBack_KeepsTheVersionsInOrder()
    {
        var first = EntryRulesEditor.AddVersion(s_empty, CreateRules(2, 0, 0), s_noon);

        var second = EntryRulesEditor.AddVersion(first, CreateRules(3, 0, 0), s_noon.AddMinutes(-1));

        Assert.Equal((2L, s_noon), (second.Revision, second.GetCurrent().From));
        Assert.Same(second.GetCurrent(), second.GetAt(s_noon));
        Assert.Same(s_default, second.GetAt(s_noon.AddSeconds(-1)));
    }

    [Fact]
    public void AddVersion_ManyLargeVersions_DropsTheOldestButKeepsTheirHighestLimit()
    {
        var limited = s_default with { Zones = [new Zone(Zone.MainId, Policy: EntryPolicy.Limited, Max: 10)] };
        var history = EntryRulesEditor.AddVersion(s_empty, limited, s_noon);

        for (var minute = 1; minute <= 10; minute++)
        {
            history = EntryRulesEditor.AddVersion(history, CreateRules(1, 0, 999), s_noon.AddMinutes(minute));
        }

        Assert.Equal((11L, 5, 10), (history.Revision, history.Versions.Length, history.HighestLimit));
        Assert.Equal(s_noon.AddMinutes(6), history.GetAt(s_noon).From);
    }

    private static EntryRules CreateRules(int zones, int types, int windows)
    {
        var main = new Zone(Zone.MainId, Windows: [.. Enumerable.Repeat(new TimeWindow(s_noon, s_noon), windows)]);
        return s_default with
        {
            Zones = [main, .. Enumerable.Range(1, zones - 1).Select(number => new Zone($"zone-{number}"))],
            Types = [.. Enumerable.Range(1, types).Select(number => new TicketType($"type-{number}"))],
        };
    }
}
