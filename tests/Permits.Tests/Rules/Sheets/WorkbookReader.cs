using ClosedXML.Excel;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Charts = DocumentFormat.OpenXml.Drawing.Charts;

namespace Actors.Permits.Tests.Rules;

/// <summary>Reads a generated workbook with two independent libraries, ClosedXML and the Open XML SDK.</summary>
internal sealed class WorkbookReader : IDisposable
{
    private readonly MemoryStream _file;
    private readonly XLWorkbook _book;

    private WorkbookReader(MemoryStream file)
    {
        _file = file;
        _book = new XLWorkbook(file);
    }

    public IEnumerable<string> SheetNames => _book.Worksheets.Select(sheet => sheet.Name);

    public static async Task<WorkbookReader> CreateAsync(Func<Stream, Task> write)
    {
        var file = new MemoryStream();
        // Kestrel allows only asynchronous writes.
        await using (var output = new AsyncOnlyStream(file))
        {
            await write(output);
        }

        file.Position = 0;
        using (var document = SpreadsheetDocument.Open(file, isEditable: false))
        {
            Assert.Empty(
                new OpenXmlValidator(FileFormatVersions.Microsoft365)
                    .Validate(document)
                    .Select(error => $"{error.Part?.Uri} {error.Path?.XPath}: {error.Description}")
            );
        }

        file.Position = 0;
        return new WorkbookReader(file);
    }

    public IXLWorksheet GetSheet(string name) => _book.Worksheet(name);

    /// <summary>Returns the non-empty cells in the form <c>B4=Année</c>. Numbers are prefixed with #.</summary>
    public string[] DescribeCells(string name) =>
        [
            .. GetSheet(name)
                .CellsUsed()
                .Select(cell => $"{cell.Address}={(cell.DataType is XLDataType.Number ? "#" : "")}{cell.Value}"),
        ];

    /// <summary>Returns the title, cell ranges and cached values of each chart.</summary>
    public string[] DescribeCharts()
    {
        _file.Position = 0;
        using var document = SpreadsheetDocument.Open(_file, isEditable: false);
        return
        [
            .. document
                .WorkbookPart!.WorksheetParts.SelectMany(sheet => sheet.DrawingsPart?.ChartParts ?? [])
                .OrderBy(part => part.Uri.ToString(), StringComparer.Ordinal)
                .Select(DescribeChart),
        ];
    }

    public void Dispose()
    {
        _book.Dispose();
        _file.Dispose();
    }

    private static string DescribeChart(ChartPart part)
    {
        var chart = part.ChartSpace!.GetFirstChild<Charts.Chart>()!;
        var bars = chart.Descendants<Charts.BarChartSeries>().Single();
        var ranges = bars.Descendants<Charts.Formula>().Select(formula => formula.Text);
        var points = bars.Descendants<Charts.NumericValue>().Select(value => value.Text);
        return $"{chart.Title!.InnerText} | {string.Join(" | ", ranges)} | {string.Join(", ", points)}";
    }
}
