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
    public void Count_ReopenedDossier_IsInTheBacklogAndNoDecision()
    {
        var reopened = Create("2026-04-01T09:00+02", "2026-04-03T09:00+02") with { State = DossierState.Received };

        var april = Count("2026-04", reopened);

        Assert.Equal((0, 1, null), (april.Decided, april.Backlog, april.MedianDays));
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
        var slow = Enumerable.Repeat(Create("2026-04-01T09:00+02", "2026-04-21T21:00+02") with { GroupId = "13" }, 2);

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

        var april = Count("2026-04", reversed, reversed with { SubmittedAt = null });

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
    public void AddTotals_RemovedDecisionWithoutADelay_MakesTheMonthIncomplete()
    {
        var count = CreateCount("2026-04");

        count.AddTotals([new(Measure.Accepted, "75", new DateOnly(2026, 4, 1).DayNumber, Bucket: 0, Amount: 3)]);

        var april = count.Sum(["75"], includesRegister: false);
        Assert.Equal(
            ["0*", "3", "0*", "–*", "–*", "–"],
            Metric.OfDossiers.Select(metric => metric.Format(april, Language.English))
        );
        Assert.Null(Metric.Backlog.GetChange(april, april with { BacklogByAge = [1, 0, 0, 0] }));
    }

    private static DossierTimes Create(string submitted, string? decided) =>
        new(
            "75",
            decided is null ? DossierState.Initiated : DossierState.Closed,
            DateTimeOffset.Parse(submitted, CultureInfo.InvariantCulture),
            decided is null ? null : DateTimeOffset.Parse(decided, CultureInfo.InvariantCulture)
        );

    private static PeriodCount CreateCount(string period) => new(new(FigurePeriod.Parse(period)!, s_today, s_calendar));

    private static Figures Count(string period, params DossierTimes[] dossiers)
    {
        var count = CreateCount(period);
        foreach (var department in dossiers.GroupBy(dossier => dossier.GroupId))
        {
            count.AddDossiers(department.Key, department);
        }

        return count.Sum(["75", "13"], includesRegister: false);
    }
}
