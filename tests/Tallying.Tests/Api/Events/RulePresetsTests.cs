namespace Actors.Tallying.Tests.Api;

/// <summary>Tests presets, and the sentences and IDs that they are built from.</summary>
public sealed class RulePresetsTests
{
    /// <summary>A weekend on which the clocks go forward.</summary>
    private static readonly EntryRules s_weekend = EntryRules.CreateDefault("Europe/Paris") with
    {
        Event = new EventDetails("Europe/Paris", new DateOnly(2027, 3, 27), new DateOnly(2027, 3, 28)),
    };

    [Fact]
    public void HeadCounts_AppliedAgainWithAnotherStop_KeepsTheZonesOfTheOthers()
    {
        var rules = EntryRulesEditor.Apply(
            s_weekend,
            HeadCountPreset.CreateChange(s_weekend, ["School", "Zoo", "School"])
        );

        var again = HeadCountPreset.CreateChange(rules, ["Station", "School", "Zoo", "School"]).Zones!;

        Assert.Equal(["School", "Zoo", "School (2)"], rules.Zones.Select(zone => zone.Name));
        Assert.Equal("station", again[0].Id);
        Assert.Equal(rules.Zones, again.Skip(1));
        Assert.Equal("park", Assert.Single(HeadCountPreset.CreateChange(rules, ["Park"]).Zones!).Id);
    }

    [Fact]
    public void SeveralDays_WhenTheClocksChange_CoversEachDayFromFourToFour()
    {
        var rules = Apply(s_weekend, RulePresets.SeveralDays);

        var saturday = Assert.Single(rules.Types[0].Windows!);
        var sunday = Assert.Single(rules.Types[1].Windows!);
        Assert.Equal("2027-03-27T03:00:00Z", Times.Format(saturday.From));
        Assert.Equal("2027-03-28T02:00:00Z", Times.Format(saturday.Until));
        Assert.Equal(saturday.Until, sunday.From);
        Assert.Equal(
            "Valid only on Sunday 28 March 2027.",
            new RuleSentences(rules, Language.English).DescribeType(rules.Types[1])
        );
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(11, 59)]
    [InlineData(12, 0)]
    [InlineData(12, 1)]
    [InlineData(23, 59)]
    public void FindDay_PeriodOfADayInTheReports_ReturnsThatDay(int hour, int minute)
    {
        var zone = s_weekend.Zones[0] with { DayEnds = new TimeOnly(hour, minute) };
        var rules = s_weekend with { Zones = [zone] };

        Assert.All(EventDays.List(rules.Event), day =>
            Assert.Equal(day, EventDays.FindDay(ZoneDays.GetPeriod(rules, zone, day), rules))
        );
    }

    [Fact]
    public void SeveralDays_AfterAnImportInFrench_GivesTheImportedTypeItsDay()
    {
        var rules = Apply(s_weekend with { Types = [new TicketType("jour-1", "Jour 1")] }, RulePresets.SeveralDays);

        Assert.Equal(["jour-1", "day-2"], rules.Types.Select(type => type.Id));
        Assert.NotNull(rules.Types[0].Windows);
    }

    [Fact]
    public void SeveralDays_WithExistingTypes_GivesThemTheirDaysAndKeepsEverythingElse()
    {
        var noon = new DateTimeOffset(2027, 3, 27, 12, 0, 0, TimeSpan.Zero);
        TimeWindow[] lunch = [new(noon, noon.AddHours(2))];
        var before = s_weekend with
        {
            Types =
            [
                new("a", "Sunday", Policy: EntryPolicy.Once),
                new("b", "Saturday lunch", Windows: lunch),
                new("c"),
            ],
        };

        var rules = Apply(before, RulePresets.SeveralDays);

        Assert.Equal(["a", "b", "c"], rules.Types.Select(type => type.Id));
        Assert.Equal(s_weekend.Event.EndDate, EventDays.FindDay(Assert.Single(rules.Types[0].Windows!), rules));
        Assert.Equal(EntryPolicy.Once, rules.Types[0].Policy);
        Assert.Equal(lunch, rules.Types[1].Windows);
        Assert.Null(rules.Types[2].Windows);
    }

    [Fact]
    public void Assign_AllDaysToATypeNamedLikeOne_IsNotSuggestedAwayAgain()
    {
        var days = new TypeDays(s_weekend);

        var type = days.Assign(new TicketType("club", "Sunday club"), days.Days, TimeOnly.MinValue);

        Assert.Equal(2, days.Suggest(type).Length);
    }

    [Theory]
    [InlineData(RulePresets.SingleEntrance)]
    [InlineData(RulePresets.SeveralDays)]
    [InlineData(RulePresets.Zones)]
    [InlineData(RulePresets.MultiEntry)]
    [InlineData(RulePresets.Passes)]
    public void Preset_OnceApplied_AnnouncesAndMakesNoFurtherChange(string id)
    {
        var rules = s_weekend with { Zones = [new Zone(Zone.MainId, Policy: EntryPolicy.Once, Capacity: 800)] };

        var applied = Apply(rules, id);

        Assert.NotEmpty(Describe(rules, id).Changes);
        Assert.Empty(Describe(applied, id).Changes);
        Assert.True(EntryRulesEditor.AreEqual(applied, Apply(applied, id)));
        Assert.Equal(800, applied.Zones[0].Capacity);
    }

    [Theory]
    [InlineData("Carte 12 entrées", EntryPolicy.Limited, 12)]
    [InlineData("Abonnement 10 séances", EntryPolicy.Limited, 10)]
    [InlineData("Season 2027", EntryPolicy.Unlimited, null)]
    [InlineData("Under 12", null, null)]
    public void Passes_AfterAnImport_ReadsTheAllowanceFromTheName(string name, EntryPolicy? policy, int? max)
    {
        var rules = Apply(s_weekend with { Types = [new TicketType("imported", name)] }, RulePresets.Passes);

        Assert.Equal((policy, max), (rules.Types[0].Policy, rules.Types[0].Max));
        Assert.Single(rules.Types, type => type.Policy == EntryPolicy.Unlimited);
        Assert.Single(rules.Types, type => type.Max == 10);
    }

    [Theory]
    [InlineData("Cours d'essai", EntryPolicy.Once)]
    [InlineData("Single swim", EntryPolicy.Once)]
    [InlineData("Trial, 3 sessions", EntryPolicy.Limited)]
    [InlineData("Adult", null)]
    public void Passes_AfterASeriesOfSessions_LetsSingleTicketsInOnce(string name, EntryPolicy? policy)
    {
        var series = Apply(s_weekend with { Types = [new TicketType("imported", name)] }, RulePresets.MultiEntry);

        Assert.Equal(policy, Apply(series, RulePresets.Passes).Types[0].Policy);
    }

    [Fact]
    public void DescribeZone_WithEveryRule_StatesEachOfThem()
    {
        var rules = s_weekend with { Types = [new TicketType("vip", "VIP"), new TicketType("staff", "Staff")] };
        var opens = new DateTimeOffset(2027, 3, 27, 17, 0, 0, TimeSpan.Zero);
        var zone = new Zone(
            "lounge",
            Policy: EntryPolicy.Daily,
            Types: ["vip", "staff"],
            Windows: [new TimeWindow(opens, opens.AddHours(4))],
            DayEnds: new TimeOnly(4, 0),
            CheckOut: true,
            Capacity: 30,
            RefuseWhenFull: true
        );

        Assert.Equal(
            "Only VIP and Staff tickets can enter. Each ticket can enter once a day. "
                + "The zone is open on 27 Mar 2027 from 18:00 to 22:00. Everybody is checked out at 04:00. "
                + "Entry is refused when 30 attendees are inside.",
            new RuleSentences(rules, Language.English).DescribeZone(zone)
        );
    }

    [Fact]
    public void FromName_ForDifferentNames_ReturnsDifferentSlugs()
    {
        var longName = new string('a', 100);
        string[] names = ["Pass 2 jours", "VIP", "VIP+", "VIP++", "学生", "學生", "★", "★★", longName, longName + "b"];

        var ids = Array.ConvertAll(names, RuleIds.FromName);

        Assert.Equal("pass-2-jours", ids[0]);
        Assert.Distinct(ids);
        Assert.All(ids, id => Assert.Matches("^[a-z0-9_-]{1,64}$", id));
    }

    [Fact]
    public void FindType_AfterTheTypeWasRenamed_StillMatchesItsImportedLabel()
    {
        var renamed = new TicketType(RuleIds.FromName("Tarif réduit"), "Students");
        var rules = s_weekend with { Types = [renamed] };

        Assert.Same(renamed, RuleIds.FindType(rules, "Tarif  Réduit"));
        Assert.Same(renamed, RuleIds.FindType(rules, "students"));
    }

    [Theory]
    [InlineData(RulePresets.SingleEntrance)]
    [InlineData(RulePresets.SeveralDays)]
    [InlineData(RulePresets.Zones)]
    [InlineData(RulePresets.Passes)]
    [InlineData(RulePresets.MultiEntry)]
    public void Preset_InAnEventOfSeveralDays_KeepsTheNightlyCheckOutInEveryZone(string id)
    {
        var defaults = EntryRulesEditor.Apply(EntryRules.CreateDefault("Europe/Paris"), new(Event: s_weekend.Event));

        Assert.All(Apply(defaults, id).Zones, zone => Assert.Equal((true, new(4, 0)), (zone.CheckOut, zone.DayEnds)));
    }

    private static EntryRules Apply(EntryRules rules, string id) =>
        EntryRulesEditor.Apply(rules, new RulePresets(rules, entries: null, Language.English).CreateChange(id));

    private static PresetView Describe(EntryRules rules, string id) =>
        new RulePresets(rules, entries: null, Language.English).Describe().Single(preset => preset.Id == id);
}
