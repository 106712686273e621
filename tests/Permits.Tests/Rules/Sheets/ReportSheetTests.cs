using static Actors.Permits.Tests.Rules.PermitExamples;

namespace Actors.Permits.Tests.Rules;

public sealed class ReportSheetTests
{
    private const string SummarySheetName = "2026-02 - Synthèse";
    private const string LinksSheetName = "2026-02 - dossier refusés";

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

        Assert.Equal([SummarySheetName, LinksSheetName], book.SheetNames);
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

        Assert.Equal([SummarySheetName], book.SheetNames);
    }

    [Fact]
    public void GetFileName_IncludesTheMonthAndDepartment() =>
        Assert.Equal("WIF_2026-02_ud75.xlsx", ReportWorkbook.GetFileName(CreateReport().Report));

    private static Task<WorkbookReader> WriteAsync(StoredReport report) =>
        WorkbookReader.CreateAsync(output =>
            ReportWorkbook.WriteAsync(
                report,
                DossierLinks.Default,
                Languages.Find("fr")!,
                output,
                TestContext.Current.CancellationToken
            )
        );
}
