using static Actors.Permits.Tests.Rules.PermitExamples;

namespace Actors.Permits.Tests.Rules;

public sealed class ReportSheetTests
{
    private const string SummarySheetName = "2026-02 - Synthèse";
    private const string LinksSheetName = "2026-02 - dossier refusés";
    private const string FiguresSheetName = "2026-02 - Chiffres";

    [Fact]
    public async Task Write_Report_HasEachCellInItsPlace()
    {
        var nationalities = Enumerable.Range(1, 12).Select(place => ($"Pays {place:00}", 20 - place));
        using var book = await WriteAsync(
            CreateReport(
                CreateReportCount(174, nationalities),
                CreateReportCount(5, ("Tunisienne", 3), ("", 2)),
                CreateReportCount(2)
            )
        );

        Assert.Equal([SummarySheetName, LinksSheetName, FiguresSheetName], book.SheetNames);
        Assert.Equal(
            [
                "B2=Rapport Mensuel - synthèse",
                "B4=Année",
                "C4=2026",
                "G4=APT acceptées",
                "H4=#179",
                "B5=Mois",
                "C5=février",
                "G5=APT refusées",
                "H5=#2",
                "B6=Département",
                "C6=75 - Paris",
                "G6=APT sans suite",
                "H6=#3",
                "B10=APT + 3mois",
                "G10=APT - 3mois",
                "B12=Acceptées",
                "C12=#174",
                "G12=Acceptées",
                "H12=#5",
                "B14=Top 10 des nationalités les plus concernées",
                "G14=Top 10 des nationalités les plus concernées",
                "B16=Nationalité",
                "C16=Nombre",
                "G16=Nationalité",
                "H16=Nombre",
                "B17=Pays 01",
                "C17=#19",
                "G17=Tunisienne",
                "H17=#3",
                "B18=Pays 02",
                "C18=#18",
                "G18=non renseignée",
                "H18=#2",
                "B19=Pays 03",
                "C19=#17",
                "B20=Pays 04",
                "C20=#16",
                "B21=Pays 05",
                "C21=#15",
                "B22=Pays 06",
                "C22=#14",
                "B23=Pays 07",
                "C23=#13",
                "B24=Pays 08",
                "C24=#12",
                "B25=Pays 09",
                "C25=#11",
                "B26=Pays 10",
                "C26=#10",
            ],
            book.DescribeCells(SummarySheetName)
        );
        Assert.Equal(
            ["B2:J2", "B10:E10", "G10:J10", "B14:E14", "G14:J14"],
            book.GetSheet(SummarySheetName).MergedRanges.Select(range => range.RangeAddress.ToString())
        );
        Assert.Equal(
            [
                "B2=Rapport Mensuel - dossiers refusés",
                "B4=https://www.demarches-simplifiees.fr/procedures/1234/dossiers/1",
                "B5=https://www.demarches-simplifiees.fr/procedures/1234/dossiers/2",
            ],
            book.DescribeCells(LinksSheetName)
        );
    }

    [Fact]
    public async Task Write_Report_HasChartsLinkedToTheCells()
    {
        using var book = await WriteAsync(
            CreateReport(CreateReportCount(7, ("Malienne\u0002", 4), ("Indienne", 3)), refused: CreateReportCount(2))
        );

        Assert.Equal(
            [
                $"Décisions du mois | '{SummarySheetName}'!$G$4:$G$6 | '{SummarySheetName}'!$H$4:$H$6 | "
                    + "APT acceptées, APT refusées, APT sans suite, 7, 2, 3",
                $"APT + 3mois\u00a0: nationalités | '{SummarySheetName}'!$B$17:$B$18 | '{SummarySheetName}'!$C$17:$C$18 | "
                    + "Malienne, Indienne, 4, 3",
            ],
            book.DescribeCharts()
        );
    }

    [Fact]
    public async Task Write_WithoutRefusedDossiers_OmitsTheLinksSheet()
    {
        using var book = await WriteAsync(CreateReport());

        Assert.Equal([SummarySheetName, FiguresSheetName], book.SheetNames);
    }

    [Fact]
    public async Task Write_Figures_AreNumbersBesideTheMonthBefore()
    {
        using var book = await WriteAsync(CreateReport());

        var cells = book.DescribeCells(FiguresSheetName);
        Assert.Subset(cells.ToHashSet(), new HashSet<string> { "A4=Dépôts", "B4=#71", "C4=#0.11", "D4=#64" });
        Assert.Subset(cells.ToHashSet(), new HashSet<string> { "A14=Délai médian (jours)", "B14=#4.5" });
    }

    [Fact]
    public async Task Write_AllDepartments_HasARowForEachAndATotal_AndNamesNoDossier()
    {
        var report = CreateReport(refused: CreateReportCount(2)).Report with { Group = MonthlyReport.AllDepartments };
        var overview = CreateOverview() with { Department = null, Departments = PermitMailExamples.Week.Departments };

        using var book = await WriteAsync(new ReportDocument(report, overview, Links: null));

        Assert.Equal([SummarySheetName, FiguresSheetName, "2026-02 - Départements"], book.SheetNames);
        Assert.Subset(
            book.DescribeCells("2026-02 - Départements").ToHashSet(),
            new HashSet<string> { "A4=2A - Corse-du-Sud", "B4=#0", "A5=75 - Paris", "A6=Total", "B6=#71" }
        );
    }

    [Fact]
    public async Task Write_OfficeWithoutDossiers_HasItsPermitsAndNoNationalities()
    {
        var overview = CreateOverview() with
        {
            Department = ManualPermits.Group,
            HasDossiers = false,
            HasRegister = true,
        };

        using var book = await WriteAsync(new ReportDocument(CreateReport().Report, overview, DossierLinks.Default));

        Assert.Equal([FiguresSheetName], book.SheetNames);
        Assert.Contains("A4=Autorisations délivrées", book.DescribeCells(FiguresSheetName));
    }

    [Fact]
    public async Task Write_WithALateSource_SaysSoOnTheFirstSheet()
    {
        var overview = CreateOverview() with { Gap = new(new DateTime(2026, 2, 25, 14, 0, 0), IsSourceLate: true) };

        using var book = await WriteAsync(new ReportDocument(CreateReport().Report, overview, DossierLinks.Default));

        Assert.Contains(book.DescribeCells(SummarySheetName), cell =>
            cell.Contains("25/02/2026", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void GetFileName_IncludesTheMonthAndDepartment() =>
        Assert.Equal("WIF_2026-02_ud75.xlsx", ReportWorkbook.GetFileName(CreateReport().Report));

    private static Overview CreateOverview()
    {
        var example = PermitMailExamples.Month;
        var current = example.Current with { From = new(2026, 2, 1), To = new(2026, 2, 28) };
        var previous = example.Previous with { From = new(2026, 1, 1), To = new(2026, 1, 31) };
        return example with
        {
            Period = FigurePeriod.OfMonth(current.From),
            Current = current,
            Previous = previous,
            Months = [previous, current],
        };
    }

    private static Task<WorkbookReader> WriteAsync(StoredReport report) =>
        WriteAsync(new ReportDocument(report.Report, CreateOverview(), DossierLinks.Default));

    private static Task<WorkbookReader> WriteAsync(ReportDocument document) =>
        WorkbookReader.CreateAsync(output =>
            ReportWorkbook.WriteAsync(document, Languages.Find("fr")!, output, TestContext.Current.CancellationToken)
        );
}
