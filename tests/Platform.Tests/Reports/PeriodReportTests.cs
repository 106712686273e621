using Actors.Api.Reports;
using Actors.Organisations;
using ClosedXML.Excel;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Platform.Tests.Reports;

/// <summary>Tests the report with a module of its own. Each module tests what it counts.</summary>
public sealed class PeriodReportTests(PeriodReportTests.Library library) : IClassFixture<PeriodReportTests.Library>
{
    private const string Year = "from=2024-01-01&to=2024-12-31";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Report_OfAYear_HasItsMonthsItsTablesAndTheYearBefore()
    {
        var module = await GetModuleAsync(Year);

        var loans = module["figures"]![0]!;
        Assert.Equal((17, 4), ((int)loans["value"]!, (int)loans["yearBefore"]!));
        Assert.Equal("[2,5,0,0,0,0,0,0,0,0,0,10]", loans["months"]!.ToJsonString());
        Assert.Equal("[0,4,0,0,0,0,0,0,0,0,0,0]", loans["monthsYearBefore"]!.ToJsonString());
        Assert.Equal("2023-02-01", (string?)module["completeFrom"]);
        Assert.Equal(
            ["=North 12 0", "south 5 0", "west 0 4"],
            module["breakdowns"]![0]!["rows"]!
                .AsArray()
                .Select(row => $"{row!["label"]} {row["values"]![0]} {row["yearBefore"]![0]}")
        );
    }

    [Theory]
    [InlineData("from=2024-02-29&to=2024-02-29", 5, 4)]
    [InlineData("from=2025-02-01&to=2025-02-28", 0, 5)]
    [InlineData("from=2024-01-02&to=2024-12-30", 5, 4)]
    [InlineData("from=2023-01-01&to=2024-12-31", 21, 4)]
    [InlineData("to=2025-01-15", 115, 6)]
    public async Task Report_OfAnyPeriod_IncludesBothOfItsEnds(string period, int value, int yearBefore)
    {
        var loans = (await GetModuleAsync(period))["figures"]![0]!;

        Assert.Equal((value, yearBefore), ((int)loans["value"]!, (int)loans["yearBefore"]!));
    }

    [Fact]
    public async Task Figure_ThatIsNotKnown_IsNullAndNotZero()
    {
        var wait = (await GetModuleAsync(Year))["figures"]![1]!;

        Assert.Equal(1.5, (double?)wait["value"]);
        Assert.Null(wait["yearBefore"]);
    }

    [Theory]
    [InlineData("from=2024-02-02&to=2024-02-01", "to")]
    [InlineData("from=2014-01-01&to=2024-01-01", "to")]
    [InlineData("from=0001-01-01&to=0001-12-31", "from")]
    [InlineData("to=9999-12-31", "to")]
    public async Task Report_OfAnImpossiblePeriod_NamesTheParameter(string period, string parameter)
    {
        using var response = await library.Reader.GetAsync($"/api/reports?{period}".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.NotNull((await response.ReadJsonAsync())["errors"]![parameter]);
    }

    [Fact]
    public async Task Module_SwitchedOff_IsReportedOnlyWhereItHasFigures()
    {
        var empty = await library.Reader.GetFromJsonAsync<JsonNode>("/api/reports?to=2020-12-31", Cancellation);

        Assert.Empty(empty!["modules"]!.AsArray());
        Assert.Equal("permits", (string?)(await GetModuleAsync(Year))["name"]);
    }

    [Fact]
    public async Task Workbook_HasTheSameFigures_AndSaysWhatIsMissing()
    {
        await using var file = await library.Reader.GetStreamAsync(
            $"/api/reports.xlsx?{Year}&language=en".ToUri(),
            Cancellation
        );
        using var copy = new MemoryStream();
        await file.CopyToAsync(copy, Cancellation);
        using var book = new XLWorkbook(copy);

        Assert.Equal(["Summary", "Permits"], book.Worksheets.Select(sheet => sheet.Name));
        Assert.Contains("Permits|17|4", ListRows(book.Worksheet(1)));
        Assert.Contains("Permits (days)|1.5", ListRows(book.Worksheet(1)));
        var rows = ListRows(book.Worksheet(2));
        Assert.Contains("December 2024|10|1.5", rows);
        Assert.Contains("February 2023|4", rows);
        Assert.Contains("=North|12|0", rows);
        Assert.All(book.Worksheets, sheet =>
            Assert.Single(ListRows(sheet), row => row.Contains("may be too low", StringComparison.Ordinal))
        );
        Assert.DoesNotContain(book.Worksheet(2).CellsUsed(), cell => cell.HasFormula);
    }

    private static List<string> ListRows(IXLWorksheet sheet) =>
        [
            .. sheet
                .RowsUsed()
                .Select(row =>
                    string.Join('|', row.CellsUsed().Select(cell => cell.Value.ToString(CultureInfo.InvariantCulture)))
                ),
        ];

    private async Task<JsonNode> GetModuleAsync(string period)
    {
        var report = await library.Reader.GetFromJsonAsync<JsonNode>($"/api/reports?{period}", Cancellation);
        return Assert.Single(report!["modules"]!.AsArray())!;
    }

    /// <summary>An installation with the totals of one module, which has since been switched off.</summary>
    public sealed class Library : IModuleReport, IAsyncLifetime
    {
        private const string Loans = "test.loans";

        private readonly ApiFactory _api = new();

        public ProductModule Product { get; } = new("permits");

        public LocalizableText Title { get; } = Translatable("Permits");

        public IReadOnlyList<ReportFigure> Figures =>
            [
                new("loans", Title, Loans),
                new("wait", Title)
                {
                    IsDays = true,
                    ComputeAsync = (periods, _) =>
                        Task.FromResult<IReadOnlyList<double?>>([
                            .. periods.Select(period => period.From.Year == 2024 ? 1.5 : (double?)null),
                        ]),
                },
            ];

        public IReadOnlyList<ReportBreakdown> Breakdowns => [new("branch", Title, Figures[0])];

        internal HttpClient Reader { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            _api.ConfigureServices += services => services.RemoveAll<IModuleReport>().AddSingleton<IModuleReport>(this);
            await _api.StartAsync();
            Reader = await _api.CreateClientWithScopesAsync("reports.read");
            SqlStatement[] statements =
            [
                _api
                    .Services.GetRequiredService<Totals>()
                    .Add([
                        new(Loans, new(2023, 2, 28), "west", 4),
                        new(Loans, new(2024, 1, 1), "north", 2),
                        new(Loans, new(2024, 2, 29), "south", 5),
                        new(Loans, new(2024, 12, 31), "north", 10),
                        new(Loans, new(2025, 1, 1), "north", 100),
                    ]),
                Totals.Name("branch", "north", "Former name"),
                Totals.Name("branch", "north", "=North"),
                Totals.MarkIncomplete(Product.Name, new(2023, 1, 31)),
            ];
            await _api.Services.GetRequiredService<Tables>().WriteAsync(statements, Cancellation);
            using var admin = _api.CreateClientWithToken();
            using var off = await admin.PutAsJsonAsync(
                "/api/organisation/modules/permits",
                new { enabled = false },
                Cancellation
            );
            off.EnsureSuccessStatusCode();
        }

        public ValueTask DisposeAsync()
        {
            Reader.Dispose();
            return _api.DisposeAsync();
        }
    }
}
