namespace Actors.Platform.Tests.Stores;

public abstract class TotalsConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Held = "test.held";
    private const string Missed = "test.missed";

    /// <summary>Already 1 April in Paris, and still 31 March in New York.</summary>
    private static readonly DateTimeOffset s_night = new(2026, 3, 31, 23, 0, 0, TimeSpan.Zero);
    private static readonly ReportPeriod s_year = new(new(2026, 1, 1), new(2026, 12, 31));

    private Tables Tables => Storage.GetService<Tables>();

    private TotalReader Reader => Storage.GetService<TotalReader>();

    private Totals InParis => CreateTotals("Europe/Paris");

    [Fact]
    public async Task Set_RepeatedCorrectedAndRemoved_ChangesOnlyTheDifference()
    {
        await WriteAsync(InParis.Set("a", [new(Held, s_night, 2, "x"), new(Held, s_night, 1, "x")]));
        await WriteAsync(InParis.Set("b", [new(Held, s_night, 1, "x")]));
        await WriteAsync(InParis.Set("b", [new(Held, s_night, 1, "x")]));
        Assert.Equal("test.held 2026-04-01 x 4", await DescribeAsync());

        await WriteAsync(InParis.Set("b", [new(Missed, s_night, 1, "y")]));
        Assert.Equal("test.held 2026-04-01 x 3, test.missed 2026-04-01 y 1", await DescribeAsync());

        await WriteAsync(InParis.Set("a", []));
        Assert.Equal("test.missed 2026-04-01 y 1", await DescribeAsync());
    }

    [Fact]
    public async Task Set_InANewTimeZone_CorrectsTheOriginalDay()
    {
        await WriteAsync(InParis.Set("a", [new(Held, s_night)]));

        var inNewYork = CreateTotals("America/New_York");
        await WriteAsync(inNewYork.Set([new("a", [new(Missed, s_night)]), new("b", [new(Held, s_night)])]));

        Assert.Equal("test.held 2026-03-31  1, test.missed 2026-04-01  1", await DescribeAsync());
    }

    [Fact]
    public async Task Set_ForAChangeThatWasNotStored_CountsNothing()
    {
        var never = new SqlStatement("SELECT 1 WHERE 1 = 0");
        await WriteAsync(InParis.Set("a", [new(Held, s_night)]));

        await WriteAsync(InParis.Set("a", [new(Missed, s_night)], never), InParis.Keep(["a"], never));
        Assert.Equal("test.held 2026-04-01  1", await DescribeAsync());

        await WriteAsync(InParis.Set("a", []));
        Assert.Equal("", await DescribeAsync());
    }

    [Fact]
    public async Task Keep_ForgetsTheRecord_AndLeavesItsTotalsToNoSuccessor()
    {
        await WriteAsync(InParis.Set("a", [new(Held, s_night)]));

        await WriteAsync(InParis.Keep(["a"]));
        Assert.Empty(await Tables.ListAsync<string>("SELECT source FROM fact", parameters: null, Cancellation));
        await WriteAsync(InParis.Set("a", [new(Held, s_night)]));

        Assert.Equal("test.held 2026-04-01  2", await DescribeAsync());
    }

    [Fact]
    public async Task Sum_OfMonths_IncludesTheirFirstAndLastDays()
    {
        await WriteAsync(
            InParis.Add([
                new(Held, new(2026, 1, 31), "", 1),
                new(Held, new(2026, 2, 1), "", 10),
                new(Held, new(2026, 2, 28), "", 100),
                new(Missed, new(2026, 2, 28), "", 5),
                new(Held, new(2026, 3, 1), "", 1000),
            ])
        );
        var months = s_year.SplitByMonth().Take(4).ToList();

        var sums = await Reader.SumAsync([Held], months, Cancellation);

        Assert.Equal([1L, 110, 1000, 0], months.Select(month => sums[month].Sum(total => total.Amount)));
    }

    [Fact]
    public async Task MarkIncomplete_ForAnEarlierDay_KeepsTheLater()
    {
        await WriteAsync(Totals.MarkIncomplete("test", new(2026, 5, 31)));
        await WriteAsync(Totals.MarkIncomplete("test", new(2026, 2, 1)));

        Assert.Equal(new DateOnly(2026, 6, 1), await Reader.FindCompleteFromAsync("test", Cancellation));
        Assert.Null(await Reader.FindCompleteFromAsync("other", Cancellation));
    }

    private Totals CreateTotals(string zone) => new(Tables.JsonRowsSql, new() { TimeZone = zone });

    private async Task WriteAsync(params SqlStatement[] statements) =>
        await Tables.WriteAsync(statements, Cancellation);

    private async Task<string> DescribeAsync()
    {
        var days = await Reader.ListDaysAsync([Held, Missed], s_year, Cancellation);
        return string.Join(", ", days.Select(day => $"{day.Measure} {day.Day:O} {day.Dimension} {day.Amount}"));
    }
}
