using static Actors.Unit.Tests.Permits.PermitExamples;

namespace Actors.Unit.Tests.Permits.Sheets;

public sealed class ReportSheetTests
{
    private const string Summary = "2026-02 - Synthèse";
    private const string Links = "2026-02 - dossier refusés";

    [Fact]
    public async Task Write_Report_HasEachCellInItsPlace()
    {
        var nationalities = Enumerable.Range(1, 12).Select(place => ($"Pays {place:00}", 20 - place));
        using var book = await WriteAsync(
            Report(Count(174, nationalities), Count(5, ("Tunisienne", 3), ("", 2)), Count(2))
        );

        Assert.Equal([Summary, Links], book.SheetNames);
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
            book.Cells(Summary)
        );
        Assert.Equal(
            ["B2:J2", "B10:E10", "G10:J10", "B14:E14", "G14:J14"],
            book.Sheet(Summary).MergedRanges.Select(range => range.RangeAddress.ToString())
        );
        Assert.Equal(
            [
                "B2=Rapport Mensuel - dossiers refusés",
                "B4=https://www.demarches-simplifiees.fr/procedures/1234/dossiers/1",
                "B5=https://www.demarches-simplifiees.fr/procedures/1234/dossiers/2",
            ],
            book.Cells(Links)
        );
    }

    [Fact]
    public async Task Write_Report_HasChartsThatFollowTheCells()
    {
        using var book = await WriteAsync(Report(Count(7, ("Malienne\u0002", 4), ("Indienne", 3)), refused: Count(2)));

        Assert.Equal(
            [
                $"Décisions du mois | '{Summary}'!$G$4:$G$6 | '{Summary}'!$H$4:$H$6 | "
                    + "APT acceptées, APT refusées, APT sans suite, 7, 2, 3",
                $"APT + 3mois : nationalités | '{Summary}'!$B$17:$B$18 | '{Summary}'!$C$17:$C$18 | "
                    + "Malienne, Indienne, 4, 3",
            ],
            book.ChartTexts()
        );
    }

    [Fact]
    public async Task Write_NothingRefused_HasNoSheetOfLinks()
    {
        using var book = await WriteAsync(Report());

        Assert.Equal([Summary], book.SheetNames);
    }

    [Fact]
    public void FileName_Report_NamesMonthAndDepartment() =>
        Assert.Equal("WIF_2026-02_ud75.xlsx", ReportSheet.GetFileName(Report().Report));

    private static Task<WrittenBook> WriteAsync(StoredReport report) =>
        WrittenBook.CreateAsync(output =>
            ReportSheet.WriteAsync(report, output, TestContext.Current.CancellationToken)
        );
}
