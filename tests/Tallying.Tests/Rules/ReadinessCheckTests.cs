namespace Actors.Tallying.Tests.Rules;

/// <summary>Each test starts from a correct festival, from Wednesday 16 to Friday 18 June.</summary>
public sealed class ReadinessCheckTests
{
    private static readonly EventDetails s_dates = new("UTC", new(2027, 6, 16), new(2027, 6, 18));
    private static readonly ReaderFacts s_door = new(
        Guid.Empty,
        "Door",
        [Zone.MainId],
        ReaderDirection.Both,
        Tally: true,
        ValidityStart: null,
        ValidityEnd: null,
        WasOpened: true,
        HasScanned: false
    );

    private readonly List<Zone> _rooms = [];
    private EventDetails _event = s_dates;
    private Zone _main = new(Zone.MainId, DayEnds: new(4, 0), CheckOut: true);
    private List<TicketType> _types = [new("first", Windows: [Day(16)]), new("last", Windows: [Day(18)]), new("pass")];
    private List<TicketClass> _tickets = [Tickets("first", 100), Tickets("last", 48), Tickets("pass", 20)];
    private List<ReaderFacts> _readers = [s_door];
    private DateTimeOffset _now = At(2, 12);

    [Theory]
    [InlineData(2)]
    [InlineData(18)]
    public void Run_CorrectEventBeforeOrWhileItRuns_FindsNothing(int today)
    {
        _now = At(today, 12);
        _types.Add(new("crew", Windows: [Day(15), Day(16), Day(17), Day(18)]));
        _types.Add(new("night", Windows: [new(At(19, 0), At(19, 4))]));
        _types.Add(new("any", Policy: EntryPolicy.Once));
        _tickets.AddRange(Tickets("crew", 5), Tickets("night", 5), Tickets("any", 5));
        _rooms.Add(new("abandoned", Windows: []));

        Assert.Empty(Run());
    }

    [Theory]
    [InlineData(7, 148)]
    [InlineData(1, 100)]
    [InlineData(-1, 48)]
    public void Run_MovedEvent_OffersToMoveTheDayTickets(int days, int tickets)
    {
        _event = s_dates with { StartDate = new(2027, 6, 16 + days), EndDate = new(2027, 6, 18 + days) };

        var finding = Assert.Single(Run());

        Assert.Equal($"{tickets} tickets cannot enter on any day.", finding.Message);
        Assert.Equal("Move their days", finding.Remedy.Label);
    }

    [Theory]
    [InlineData(2, "too_few_entries 12")]
    [InlineData(16, null)]
    public void Run_OneVisitOnAnyDay_IsQuestionedOnlyBeforeTheEvent(int today, string? expected)
    {
        _now = At(today, 12);
        _main = _main with { Policy = EntryPolicy.Once };
        _types = [new("bin")];
        _tickets = [Tickets("bin", 12)];

        Assert.Equal(expected, Summarise().SingleOrDefault());
    }

    [Fact]
    public void Fingerprint_WithTheSameTexts_DiffersForAnotherOutageOrOtherTickets()
    {
        var finding = new ReadinessFinding("code", "Message", "Reason", new("Remedy", Remedy.TicketsPage));
        ReadinessFinding[] findings =
        [
            finding with
            {
                Since = DateTimeOffset.UnixEpoch,
            },
            finding with
            {
                Since = DateTimeOffset.UnixEpoch.AddDays(1),
            },
            finding with
            {
                Tickets = new(1) { Ids = [Guid.NewGuid()] },
            },
            finding with
            {
                Tickets = new(1) { Ids = [Guid.NewGuid()] },
            },
        ];

        Assert.Distinct(findings.Select(each => FindingFingerprint.Create(each, Language.English)));
    }

    [Fact]
    public void Run_WrongDatesWithoutAMove_OffersToCorrectThem()
    {
        _types[0] = new("first", Windows: [Day(15), Day(16)]);
        _tickets.Add(new("pass", At(1, 0), At(16, 2), 3));

        Assert.Equal(["validity_outside_event 3", "type_partly_outside_event 100"], Summarise());
        Assert.Equal(["Change their validity", "Choose their days"], Run().Select(finding => finding.Remedy.Label));
    }

    [Theory]
    [InlineData("jeudi", "type_named_like_day 7")]
    [InlineData("saturday", "type_named_like_day 7")]
    [InlineData("sun-deck", "type_unknown 7")]
    [InlineData("frist", "type_unknown 7")]
    [InlineData(null, "type_missing 7")]
    public void Run_TicketsThatEscapeTheDays_AreReported(string? type, string expected)
    {
        _tickets.Add(Tickets(type, 7));

        Assert.Equal([expected], Summarise());
    }

    [Theory]
    [InlineData(false, "type_named_like_day 12")]
    [InlineData(true, "type_named_like_day 7")]
    public void Run_WeekdayTypesWithoutSeveralDays_AsksForTheDates(bool hasFirstDay, string expected)
    {
        _event = hasFirstDay ? s_dates with { EndDate = null } : new("UTC");
        _types = [new("wednesday"), new("thu"), new("sun-deck")];
        _tickets = [Tickets("wednesday", 5), Tickets("thu", 7), Tickets("sun-deck", 1)];

        Assert.Equal([expected], Summarise());
        Assert.Equal(Remedy.SettingsPage, Run()[0].Remedy.Page);
    }

    [Theory]
    [InlineData(4, true, true)]
    [InlineData(10, true, false)]
    [InlineData(4, false, false)]
    public void Run_EventThroughTheNights_WarnsOfACheckOutBeforeMorning(int dayEnds, bool checksOut, bool warns)
    {
        _event = s_dates with { StartTime = new(19, 0), EndTime = new(9, 0) };
        _main = _main with { DayEnds = new(dayEnds, 0), CheckOut = checksOut };

        Assert.Equal(warns, Run().Any(finding => finding.Id == "check_out_during_night.main"));
    }

    [Theory]
    [InlineData(9, 18)]
    [InlineData(3, 11)]
    [InlineData(22, 6)]
    [InlineData(18, 16)]
    public void Run_DefaultsOrPresetForSeveralDays_DoesNotWarnAboutTheCheckOut(int start, int end)
    {
        _event = s_dates with { StartTime = new(start, 0), EndTime = new(end, 0) };
        var defaults = EntryRulesEditor.Apply(EntryRules.CreateDefault("UTC"), new(Event: _event));
        var preset = new RulePresets(defaults, entries: null, Language.English).CreateChange(RulePresets.SeveralDays);

        foreach (var main in new[] { defaults.Zones[0], EntryRulesEditor.Apply(defaults, preset).Zones[0] })
        {
            _main = main;
            Assert.DoesNotContain(Run(), finding => finding.Zone == Zone.MainId);
        }
    }

    [Fact]
    public void Run_MainZoneThatDoesNotSuitTheTickets_CountsThoseConcerned()
    {
        var main = _main;

        Assert.Equal(["type_not_admitted 20"], With(main with { Types = ["first", "last"] }));
        Assert.Equal(["entrance_never_open 168", "zone_closed.main"], With(main with { Windows = [] }));
        Assert.Equal(["entrance_never_open 48", "entrance_closed_on_day 20"], With(main with { Windows = [Day(16)] }));
        Assert.Equal(["too_few_entries 20"], With(main with { Policy = EntryPolicy.Once }));
        Assert.Equal(["no_nightly_check_out.main 20"], With(main with { CheckOut = false, DayEnds = default }));
        Assert.Equal(["capacity_too_low.main 120"], With(main with { Capacity = 119, RefuseWhenFull = true }));
        Assert.Empty(With(main with { Capacity = 120, RefuseWhenFull = true }));

        string[] With(Zone zone)
        {
            _main = zone;
            return Summarise();
        }
    }

    [Fact]
    public void Run_ReadersThatCannotDoTheJob_AreReported()
    {
        Assert.Equal(["zone_without_reader.main"], With(s_door with { ValidityEnd = _now }));
        Assert.Equal(["readers_not_valid.main"], With(s_door with { ValidityEnd = At(18, 0) }));
        Assert.Equal(["readers_not_valid.main"], With(s_door with { ValidityStart = At(17, 0) }));
        Assert.Equal(["reader_outside_event.main"], With(s_door, s_door with { ValidityEnd = At(9, 0) }));
        Assert.Equal(["readers_not_tallying.main"], With(s_door with { Tally = false }));
        Assert.Equal(["readers_exit_only.main"], With(s_door with { Direction = ReaderDirection.Exit }));
        Assert.Equal(["reentry_needs_check_out.main 168"], With(s_door with { Direction = ReaderDirection.Entry }));
        Assert.Equal(["readers_never_opened.main"], With(s_door, s_door with { WasOpened = false }));
        Assert.Empty(With(s_door with { ValidityStart = At(16, 8), WasOpened = false }));

        string[] With(params ReaderFacts[] readers)
        {
            _readers = [.. readers];
            return Summarise();
        }
    }

    [Fact]
    public void Run_RoomsThatDoNotSuitTheTickets_AreReported()
    {
        _rooms.Add(new("vip", Policy: EntryPolicy.Unlimited, Types: ["vip"]));
        _rooms.Add(new("gala", Policy: EntryPolicy.Once, Types: ["first", "pass"], Windows: [Day(18)]));
        _rooms.Add(new("bar", Policy: EntryPolicy.Unlimited, Capacity: 30, RefuseWhenFull: true));
        _readers.AddRange(_rooms.Select(room => s_door with { Zones = [room.Id], Direction = ReaderDirection.Entry }));

        Assert.Equal(
            ["zone_admits_no_ticket.vip", "zone_never_open.gala 100", "capacity_needs_check_out.bar"],
            Summarise()
        );
    }

    [Fact]
    public void Run_DayAddedToTheEventButNotToItsPass_IsReported()
    {
        _types[2] = new("pass", Windows: [Day(16), Day(17), Day(18)]);
        _event = s_dates with { EndDate = new(2027, 6, 19) };

        Assert.Equal(["day_without_tickets"], Summarise());
    }

    [Fact]
    public void Run_EveningTalk_ReportsOnlyTicketsThatEndLongBeforeIt()
    {
        _event = s_dates with { EndDate = null, StartTime = new(19, 30), EndTime = new(1, 0) };
        _main = new(Zone.MainId, Windows: [new(At(16, 18), At(16, 19))]);
        _tickets = [Tickets(type: null, 50), new(Type: null, At(16, 14), At(16, 16), 2)];

        Assert.Equal(["validity_outside_event 2"], Summarise());
    }

    [Fact]
    public void Run_UndatedPoolWithExpiredPasses_FindsNothing()
    {
        _event = new("UTC");
        _now = At(25, 12);
        _main = _main with { Capacity = 10, RefuseWhenFull = true };
        _types = [new("card", Policy: EntryPolicy.Limited, Max: 10), new("spring", Windows: [Day(3)])];
        _tickets = [Tickets("card", 90), Tickets("spring", 9), new("withdrawn", At(1, 0), At(3, 0), 4)];

        Assert.Empty(Run());
    }

    [Fact]
    public void Run_PlainTypeThatInheritsEntriesBesideCards_IsReported()
    {
        _event = new("UTC");
        _main = _main with { Policy = EntryPolicy.Limited, Max = 10 };
        _types = [new("card", Policy: EntryPolicy.Limited, Max: 5), new("guest")];
        _tickets = [Tickets("card", 90), Tickets("guest", 2)];

        Assert.Equal(["type_inherits_entries 2"], Summarise());
    }

    [Fact]
    public void Run_SeasonPassUnderTheLimitOfTheCards_IsReported()
    {
        _event = new("UTC");
        _main = _main with { Policy = EntryPolicy.Limited, Max = 10 };
        _types = [new("card", "10 entries"), new("season"), new("month", ValidFor: new(Months: 1))];
        _tickets = [Tickets("card", 90), Tickets("season", 9), Tickets("month", 2)];

        Assert.Equal(["type_named_like_pass 9", "pass_without_end 2"], Summarise());
    }

    [Theory]
    [InlineData("Monthly pass", true)]
    [InlineData("Pass mensuel", true)]
    [InlineData("Jahreskarte", true)]
    [InlineData("Adult, low season", false)]
    [InlineData("Entrée haute saison", false)]
    public void Run_TypeThatEntersAPoolOnce_IsReportedIfNamedLikeAPass(string name, bool isReported)
    {
        _event = new("UTC");
        _main = _main with { Policy = EntryPolicy.Once };
        _types = [new("type", name)];
        _tickets = [Tickets("type", 9)];

        Assert.Equal(isReported ? "type_named_like_pass 9" : null, Summarise().SingleOrDefault());
    }

    [Fact]
    public void Run_FullSlotsWhoseValiditiesOverlap_FindsNothing()
    {
        _event = s_dates with { HasSessions = true };
        _main = _main with { Policy = EntryPolicy.Once, Capacity = 30, RefuseWhenFull = true };
        _readers = [s_door with { Direction = ReaderDirection.Entry }];
        _tickets =
        [
            new(Type: null, At(16, 9), At(16, 12), 30, IsForSession: true),
            new(Type: null, At(16, 11), At(16, 14), 30, IsForSession: true),
        ];

        Assert.Empty(Summarise());
    }

    [Fact, Slow]
    public void Run_HundredThousandDifferentValidities_IsOneFinding()
    {
        var ends = Enumerable.Range(1, 100_000).Select(minutes => At(16, 7).AddMinutes(minutes));
        _tickets = [.. ends.Select(end => new TicketClass("pass", At(1, 0), end, 1))];

        Assert.Equal(["validity_outside_event 60"], Summarise());
    }

    private static DateTimeOffset At(int day, int hour) => new(2027, 6, day, hour, 0, 0, TimeSpan.Zero);

    private static TimeWindow Day(int day) => new(At(day, 4), At(day + 1, 4));

    private static TicketClass Tickets(string? type, int count) =>
        new(type, DateTimeOffset.UnixEpoch, DateTimeOffset.MaxValue, count);

    private string[] Summarise() => [.. Run().Select(finding => $"{finding.Id} {finding.Tickets?.Count}".TrimEnd())];

    private IReadOnlyList<ReadinessFinding> Run()
    {
        var first = new EntryRules(At(1, 0), s_dates, [_main, .. _rooms], [.. _types]);
        var history = new EntryRulesHistory(2, [first, first with { From = At(2, 0), Event = _event }], 1);
        var forecast = new AdmissionForecast(history, _tickets, _now);
        return
        [
            .. ReadinessCheck.Run(forecast, _readers, Language.English),
            .. PassReadiness.Check(forecast, Language.English),
        ];
    }
}
