namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    private RollStore Rolls => Storage.GetService<RollStore>();

    /// <remarks>The cases are campaigns of one database, so this also shows that no roll includes another's.</remarks>
    [Fact]
    public async Task Roll_ForEachCaseOfTheScanners_HasTheSameNamesInListsCountsAndPrint()
    {
        var table = await File.ReadAllTextAsync(Repository.PathOf("tests/admission/roll-cases.json"), Cancellation);
        var cases = JsonNode.Parse(table)!["cases"]!.AsArray();
        Assert.NotEmpty(cases);
        foreach (var (index, json) in cases.Index())
        {
            var campaign = $"case-{index}";
            var rules = await new RollCaseWriter(Storage, campaign).WriteAsync(json!, Cancellation);
            Assert.True(await Index.TryCatchUpAsync(campaign, Cancellation));
            foreach (var expected in json!["rolls"]!.AsArray())
            {
                TestContext.Current.TestOutputHelper?.WriteLine($"{json["name"]}: {expected!["at"]}");
                var zone = rules.GetZone((string)expected!["zone"]!);
                var roll = await Rolls.SelectCurrentAsync(
                    campaign,
                    rules,
                    zone,
                    (DateTimeOffset)expected["at"]!,
                    Cancellation
                );
                var counts = await Rolls.CountAsync(campaign, roll, Cancellation);
                var printed = await Rolls.ReadForPrintingAsync(campaign, roll, [], limit: 50, Cancellation);

                (string State, long Count)[] parts =
                [
                    (RollStates.Present, counts.Present),
                    (RollStates.NotCheckedOut, counts.NotCheckedOut),
                    (RollStates.Missing, counts.Missing),
                    (RollStates.Away, counts.Away),
                ];
                foreach (var (state, count) in parts)
                {
                    var names = expected[state]?.AsArray().GetValues<string>().ToList() ?? [];
                    Assert.Equal(names, await ListRollAsync(campaign, roll with { State = state }));
                    Assert.Equal(names.Count, count);
                    Assert.Equal(names, printed!.Where(line => line.State == state).Select(line => line.Name.Full));
                }

                if (expected["lastSeen"]?.AsArray().GetValues<string>().ToList() is { } zones)
                {
                    Assert.Equal(zones, printed!.Take(zones.Count).Select(line => line.LastSeen?.Zone));
                }
            }
        }
    }

    [Fact]
    public async Task Roll_ByTicketType_ListsWhatItCounts()
    {
        var roll = await CreateConferenceRollAsync();

        var counts = await Rolls.CountAsync("expo", roll, Cancellation);

        Assert.Equal([new("friday", 0, 1), new("vip", 1, 0), new(null, 1, 0)], counts.Types);
        Assert.Equal(["Vera"], await ListRollAsync("expo", roll with { Type = "vip" }));
        Assert.Equal(["Ada"], await ListRollAsync("expo", roll with { Type = RollFilter.NoType }));
    }

    [Fact]
    public async Task Roll_ForAnotherDay_OmitsThoseWhoAreOnlyPresentNow()
    {
        var roll = await CreateConferenceRollAsync();
        var dan = await Rolls.ListAsync("expo", roll, new ListQuery("Dan"), Cancellation);
        await Scans.EnterAsync(Assert.Single(dan.Items).Id, AtParis(Friday, 9));
        await UpdateIndexAsync(Index);

        var saturday = roll with { ChosenPeriod = ZoneDays.GetPeriod(roll.Rules, roll.Zone, Saturday) };

        Assert.Equal(["Ada", "Sam", "Vera"], await ListRollAsync("expo", saturday));
    }

    [Fact]
    public async Task Roll_WithLastWeeksTicketLetIn_CountsItAsPresent()
    {
        Scans.Rules = Scans.Rules with { Event = Scans.Rules.Event with { HasSessions = true } };
        var lastWeek = await AddSessionAsync(Scans.Time.AddDays(-7));
        await AddTicketAsync(lastWeek);
        await Scans.EnterAsync(await AddTicketAsync(lastWeek));
        await UpdateIndexAsync(Index);

        var roll = new RollFilter(Scans.Rules, Scans.Rules.Zones[0], Scans.Time, Sessions: []);
        var counts = await Rolls.CountAsync("expo", roll, Cancellation);

        Assert.Equal((1, 0), (counts.Present, counts.Missing));
    }

    [Fact]
    public async Task Roll_AttendeeOfTwoZones_WasLastSeenInTheLaterOne()
    {
        var roll = await CreateConferenceRollAsync();
        var vera = Assert.Single((await Rolls.ListAsync("expo", roll, new ListQuery("Vera"), Cancellation)).Items).Id;

        var entries = await Rolls.FindLastSeenAsync("expo", [vera], Cancellation);

        Assert.Equal(new LastSeen(vera, "lounge", AtParis(Friday, 13), IsExit: true), entries[vera]);
        Assert.Empty(await Rolls.FindLastSeenAsync("gala", [vera], Cancellation));
    }

    [Fact]
    public async Task PrintedRoll_AtItsLimit_IsCompleteOrRefused()
    {
        var roll = await CreateConferenceRollAsync();

        var lines = await Rolls.ReadForPrintingAsync("expo", roll, ["unknown", "name"], limit: 3, Cancellation);

        Assert.Equal(["", "Ada", "", "Dan", "", "Vera"], lines!.SelectMany(line => line.Details));
        Assert.Null(await Rolls.ReadForPrintingAsync("expo", roll, [], limit: 2, Cancellation));
    }

    private async Task<RollFilter> CreateConferenceRollAsync()
    {
        await CreateConferenceAsync();
        await UpdateIndexAsync(Index);
        return new RollFilter(Scans.Rules, Scans.Rules.Zones[0], AtParis(Friday, 19), Sessions: []);
    }

    private async Task<List<string>> ListRollAsync(string campaign, RollFilter roll) =>
        [.. (await Rolls.ListAsync(campaign, roll, new ListQuery(), Cancellation)).Items.Select(line => line.Name)];
}
