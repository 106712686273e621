using ClosedXML.Excel;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;

namespace Actors.Permits.Tests.Rules;

public sealed class AlertSheetTests
{
    private const string SheetName = "Dossiers en souffrance";
    private static readonly Language s_french = Languages.Find("fr")!;
    private static readonly PermitAlert s_alert = PermitExamples.CreateAlert();
    private static readonly string[] s_headerCells =
    [
        "A1=Identifiant",
        "B1=Groupe",
        "C1=Alerte",
        "D1=Instructeurs",
        "E1=Lien",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Write_Alerts_WritesOneRowEach()
    {
        using var book = await WriteAsync(
            PermitExamples.CreateAlert(),
            PermitExamples.CreateAlert("1234-99", AlertCode.InitiatedTooLong) with
            {
                Instructors = "",
            }
        );

        Assert.Equal([SheetName], book.SheetNames);
        Assert.Equal(
            [
                .. s_headerCells,
                "A2=1234-567890",
                "B2=75 - Paris",
                "C2=dossier accepté, date de début APT manquante",
                "D2=ada@direccte.gouv.fr, grace@direccte.gouv.fr",
                "E2=https://www.demarches-simplifiees.fr/procedures/1234/dossiers/567890",
                "A3=1234-99",
                "B3=75 - Paris",
                "C3=durée de construction de dossier dépassée",
                "E3=https://www.demarches-simplifiees.fr/procedures/1234/dossiers/99",
            ],
            book.DescribeCells(SheetName)
        );
        Assert.Equal(
            "HYPERLINK(\"https://www.demarches-simplifiees.fr/procedures/1234/dossiers/567890\")",
            book.GetSheet(SheetName).Cell("E2").FormulaA1
        );
    }

    [Fact]
    public async Task Write_NoAlerts_WritesOnlyTheHeader()
    {
        using var book = await WriteAsync();

        Assert.Equal(s_headerCells, book.DescribeCells(SheetName));
    }

    [Fact]
    public async Task Write_MoreAlertsThanTheRowLimit_StartsAnotherSheet()
    {
        const int MaxAlertsPerSheet = 9;
        using var file = new MemoryStream();
        await AlertWorkbook.WriteAsync(
            Enumerable
                .Range(1, MaxAlertsPerSheet + 2)
                .Select(number => s_alert with { Key = $"1-{number}" })
                .ToAsyncEnumerable(),
            DossierLinks.Default,
            s_french,
            maxRows: MaxAlertsPerSheet + 1,
            file,
            Cancellation
        );

        file.Position = 0;
        using var document = SpreadsheetDocument.Open(file, isEditable: false);
        var book = document.WorkbookPart!;
        var sheets = book.Workbook!.Descendants<Sheet>().ToList();
        Assert.Equal([SheetName, SheetName + " (2)"], sheets.Select(sheet => sheet.Name!.Value));
        var second = ((WorksheetPart)book.GetPartById(sheets[1].Id!.Value!)).Worksheet!;
        Assert.Equal(
            ["Identifiant", "1-10", "1-11"],
            second.Descendants<Row>().Select(row => row.GetFirstChild<Cell>()!.InnerText)
        );
    }

    [Theory]
    [InlineData("=HYPERLINK(\"http://example.org\",\"75\")")]
    [InlineData("+1+1")]
    [InlineData("@SUM(A1)")]
    [InlineData(" <b>&amp;\"é\" 🎉 ")]
    [InlineData("two\nlines")]
    public async Task Write_UserInput_IsStoredAsText(string label)
    {
        using var book = await WriteAsync(PermitExamples.CreateAlert() with { Group = new DossierGroup("75", label) });

        var cell = book.GetSheet(SheetName).Cell("B2");
        Assert.Equal((XLDataType.Text, false, label), (cell.DataType, cell.HasFormula, cell.GetText()));
        // Number format 49 is "Text", so the value stays text when a user edits the cell.
        Assert.Equal(49, cell.Style.NumberFormat.NumberFormatId);
    }

    [Fact]
    public async Task Write_InvalidXmlCharacters_AreRemoved()
    {
        using var book = await WriteAsync(
            PermitExamples.CreateAlert() with
            {
                Group = new DossierGroup("75", "a\0\u0001b\uFFFEc"),
            }
        );

        Assert.Equal("abc", book.GetSheet(SheetName).Cell("B2").GetText());
    }

    [Theory]
    [InlineData("12/../34-5\"6", "https://www.demarches-simplifiees.fr/procedures/12%2F..%2F34/dossiers/5%226")]
    [InlineData("987", "https://www.demarches-simplifiees.fr/procedures//dossiers/987")]
    public void Link_MalformedKey_IsEscaped(string key, string expected) =>
        Assert.Equal(expected, DossierLinks.Default.GetUrl(key));

    [Fact]
    public void EveryAlertCode_HasADescription() =>
        Assert.All(Enum.GetValues<AlertCode>(), code => Assert.NotEmpty(AlertTexts.Describe(code).ToString()));

    private static Task<WorkbookReader> WriteAsync(params PermitAlert[] alerts) =>
        WorkbookReader.CreateAsync(output =>
            AlertWorkbook.WriteAsync(alerts.ToAsyncEnumerable(), DossierLinks.Default, s_french, output, Cancellation)
        );
}
