namespace Actors.Permits.Tests.Rules;

/// <summary>Tests in which figures a dossier counts. The office is in Paris, and today is 10 May 2026.</summary>
public sealed class FigureRulesTests
{
    private static readonly DateOnly s_today = new(2026, 5, 10);

    private static readonly WorkCalendar s_calendar = TestStorage.CreateStore<WorkCalendar>(services =>
        services.AddSingleton<WorkCalendar>()
    );

    [Theory]
    [InlineData("2026-04-01T00:00+02", "2026-04-30T23:59+02", "1 submitted, 1 decided, 0 in the backlog")]
    [InlineData("2026-03-31T23:59+02", "2026-04-02T09:00+02", "0 submitted, 1 decided, 0 in the backlog")]
    [InlineData("2026-04-30T23:59+02", "2026-05-01T00:00+02", "1 submitted, 0 decided, 1 in the backlog")]
    [InlineData("2026-01-05T09:00+01", null, "0 submitted, 0 decided, 1 in the backlog")]
    [InlineData("2026-05-01T00:00+02", null, "0 submitted, 0 decided, 0 in the backlog")]
    [InlineData("2026-03-01T09:00+01", "2026-03-31T23:59+02", "0 submitted, 0 decided, 0 in the backlog")]
    public void Count_InApril_FollowsTheLocalDates(string submitted, string? decided, string expected)
    {
        var april = Count("2026-04", Create(submitted, decided));

        Assert.Equal(expected, $"{april.Submitted} submitted, {april.Decided} decided, {april.Backlog} in the backlog");
    }

    [Fact]
    public void Count_DossierSentBack_KeepsItsSubmission_AndItsWholeDelay()
    {
        var first = Create("2025-11-03T09:00+01", decided: null);
        var sentBack = Continue(first, Create("2026-01-09T09:00+01", decided: null));
        var accepted = Continue(sentBack, Create("2026-01-09T09:00+01", "2026-01-10T09:00+01"));

        Assert.Equal(PermitSample.ToJson(Count("2025-11", first)), PermitSample.ToJson(Count("2025-11", accepted)));
        Assert.Equal((0, 68), (Count("2026-01", accepted).Submitted, Count("2026-01", accepted).MedianDays));
        Assert.Equal(Parse("2026-01-09T09:00+01"), accepted.InitiatedAt);
    }

    [Theory]
    [InlineData(DossierState.Received, null, "1 0 1 1")]
    [InlineData(DossierState.Refused, "2026-04-02T09:00+02", "1 0 1 0")]
    [InlineData(DossierState.Closed, "2026-03-20T10:00+01", "1 0 0 0")]
    public void Count_ReopenedDossier_IsInNoBacklogWhileItsFirstDecisionStood(
        DossierState state,
        string? decided,
        string expected
    )
    {
        var accepted = Create("2026-01-20T09:00+01", "2026-02-03T09:00+01");
        var next = accepted with
        {
            State = state,
            ReceivedAt = Parse("2026-03-20T09:00+01"),
            ProcessedAt = decided is null ? accepted.ProcessedAt : Parse(decided),
        };

        var reopened = Continue(accepted, next);

        Assert.Equal(
            expected,
            string.Join(' ', Enumerable.Range(1, 4).Select(month => Count($"2026-0{month}", reopened).Backlog))
        );
        Assert.Equal(0, Count("2026-02", reopened).Decided);
        Assert.True(DossierCodec.AreSame(reopened, Continue(reopened, next)));
    }

    [Fact]
    public void Count_CorrectedTimeOfADecision_MovesTheEndOfTheWait()
    {
        var mistyped = Create("2026-01-20T09:00+01", "2026-02-03T09:00+01");

        var corrected = Continue(mistyped, mistyped with { ProcessedAt = Parse("2026-03-03T09:00+01") });

        Assert.Equal((1, 1), (Count("2026-02", corrected).Backlog, Count("2026-03", corrected).Decided));
    }

    [Fact]
    public void Count_DossierWithoutItsDates_CountsOnEstimatedDays_ThatLaterVersionsKeep()
    {
        var pending = Create("2026-01-20T09:00+01", decided: null) with
        {
            InitiatedAt = null,
            UpdatedAt = Parse("2026-01-20T09:00+01"),
        };
        var closed = pending with
        {
            State = DossierState.Closed,
            ReceivedAt = Parse("2026-02-01T09:00+01"),
            UpdatedAt = Parse("2026-02-03T09:00+01"),
        };
        var decided = Continue(Continue(stored: null, pending), closed);

        var archived = Continue(decided, closed with { UpdatedAt = Parse("2026-04-03T09:00+02") });

        var january = Count("2026-01", archived);
        var february = Count("2026-02", archived);
        Assert.Equal((1, 1, 1), (january.Submitted, january.Backlog, january.EstimatedDates));
        Assert.Equal(
            (1, 0, 1, null),
            (february.Accepted, february.Backlog, february.EstimatedDates, february.MedianDays)
        );
    }

    [Fact]
    public void Count_DateThatArrivesLater_ReplacesTheEstimate()
    {
        var complete = Create("2026-01-20T09:00+01", "2026-02-03T09:00+01");
        var estimated = Continue(stored: null, complete with { InitiatedAt = null, ProcessedAt = null });

        Assert.True(DossierCodec.AreSame(complete, Continue(estimated, complete)));
    }

    [Fact]
    public void Renewals_KeepTheirTimesWhenATermIsCorrected_AndLoseOnlyThatOfARemovedTerm()
    {
        PermitTerm[] terms =
        [
            .. Enumerable.Range(2026, 3).Select(year => new PermitTerm(new(year, 1, 1), new(year, 12, 31))),
        ];
        var record = ManualPermits.ToDossier(
            ManualPermits.GetKey(100_001),
            new("", "Kay", BirthDate: null, terms[0].Starts, terms[0].Ends)
        );
        var noon = PermitSample.Noon;
        var issued = StoredDossier.From(old: null, record, noon);
        var once = StoredDossier.From(issued, record.WithTerms([terms[0], terms[1]]), noon.AddDays(1));
        var twice = StoredDossier.From(once, record.WithTerms([.. terms]), noon.AddDays(2));

        Assert.Equal([1, 2], Change([new(new(2026, 2, 1), terms[0].Ends), terms[1], terms[2]]));
        Assert.Equal([2], Change([terms[0], terms[2]]));
        Assert.Equal([1], Change([terms[0], terms[1]]));
        Assert.Equal([2], Change([terms[1], terms[2]]));

        IEnumerable<int> Change(ImmutableArray<PermitTerm> next) =>
            StoredDossier
                .From(twice, record.WithTerms(next), noon.AddDays(9))
                .ListRenewals()
                .Select(at => (at - noon).Days);
    }

    [Theory]
    [InlineData("2026-04-23T00:00+02", 0)]
    [InlineData("2026-04-22T23:59+02", 1)]
    [InlineData("2026-03-31T00:00+02", 1)]
    [InlineData("2026-03-30T23:59+02", 2)]
    [InlineData("2026-01-30T00:00+01", 2)]
    [InlineData("2026-01-29T23:59+01", 3)]
    public void Count_Backlog_IsAsOldAsOnTheLastDay(string submitted, int band) =>
        Assert.Equal(band, Count("2026-04", Create(submitted, decided: null)).BacklogByAge.IndexOf(1));

    [Fact]
    public void Sum_OfDepartments_HasTheMedianOfTheirDossiers()
    {
        var quick = Enumerable.Repeat(Create("2026-04-01T09:00+02", "2026-04-02T09:00+02"), 8);
        var slow = Enumerable.Repeat(
            Create("2026-04-01T09:00+02", "2026-04-21T21:00+02") with
            {
                Group = new("13", ""),
            },
            2
        );

        var april = Count("2026-04", [.. quick, .. slow]);

        Assert.Equal((1, 20.5), (april.MedianDays, april.NinetiethDays));
    }

    [Fact]
    public void Sum_OfAnEvenNumberOfDossiers_HasTheMedianOfASpreadsheet()
    {
        int[] days = [6, 9, 15, 18];

        var april = Count(
            "2026-04",
            [.. days.Select(delay => Create("2026-04-01T09:00+02", $"2026-04-{1 + delay:00}T09:00+02"))]
        );

        Assert.Equal((12, 18), (april.MedianDays, april.NinetiethDays));
    }

    [Fact]
    public void Count_DecisionWithoutAnEarlierSubmission_HasNoDelay()
    {
        var reversed = Create("2026-04-09T09:00+02", "2026-04-02T09:00+02");

        var april = Count("2026-04", reversed, reversed with { InitiatedAt = null });

        Assert.Equal((2, null), (april.Decided, april.MedianDays));
    }

    [Theory]
    [InlineData("2026-04", "2026-03")]
    [InlineData("2026-05", "2026-04-01..2026-04-10")]
    [InlineData("2026-04-27..2026-05-03", "2026-04-20..2026-04-26")]
    [InlineData("2026-05-09..2026-05-20", "2026-05-07..2026-05-08")]
    public void GetPrevious_HasAsManyDaysAsHaveBegun(string period, string expected) =>
        Assert.Equal(expected, $"{FigurePeriod.Parse(period)!.GetPrevious(s_today)}");

    [Theory]
    [InlineData("")]
    [InlineData("2026-13")]
    [InlineData("0001-01")]
    [InlineData("9999-12")]
    [InlineData("2026-05-02..2026-05-01")]
    [InlineData("2024-01-01..2026-01-01")]
    public void Parse_NoPeriodOrTooLong_ReturnsNull(string text) => Assert.Null(FigurePeriod.Parse(text));

    [Fact]
    public void Sum_RemovedDecisionWithoutADelay_MakesTheMonthIncomplete()
    {
        var count = new PeriodCount(
            new(new(2026, 4, 1), new(2026, 4, 30)),
            [new(PermitMeasures.Accepted, "75", Amount: 3), new(PermitMeasures.DecisionOnly, "75", Amount: 3)]
        );

        var april = count.Sum(["75"], includesRegister: false);
        Assert.Equal(
            ["0*", "3", "0*", "–*", "–*", "–"],
            Metric.OfDossiers.Select(metric => metric.Format(april, Language.English))
        );
        Assert.Null(Metric.Backlog.GetChange(april, april with { BacklogByAge = [1, 0, 0, 0] }));
    }

    private static DateTimeOffset Parse(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);

    private static Dossier Continue(Dossier? stored, Dossier incoming) =>
        DossierTimeline.Continue(stored, incoming, s_calendar.GetStartOfDay(s_today));

    private static Dossier Create(string submitted, string? decided) =>
        new()
        {
            Key = "1-1",
            Group = new("75", ""),
            State = decided is null ? DossierState.Initiated : DossierState.Closed,
            InitiatedAt = Parse(submitted),
            ProcessedAt = decided is null ? null : Parse(decided),
        };

    private static Figures Count(string period, params Dossier[] dossiers)
    {
        var (from, to) = FigurePeriod.Parse(period)!;
        var days = new ReportPeriod(from, to);
        var rules = new FigureRules(s_calendar.GetLocalDate);
        var facts = dossiers.SelectMany(dossier => rules.ListDossierFacts(dossier));
        var count = new PeriodCount(days, FigureStore.SelectCounted(facts, days, s_calendar.GetLocalDate));
        return count.Sum(["75", "13"], includesRegister: false);
    }
}
