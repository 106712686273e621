using System.IO.Compression;
using Actors.Api.Importing;
using ClosedXML.Excel;
using static Actors.ApiKit.ImportReports;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests importing files that are small, but would take a lot of time or memory to parse.</summary>
public sealed partial class ImportTests
{
    private const string SheetZipEntryName = "xl/worksheets/sheet1.xml";
    private const string XmlNamespaceAttribute = "xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\"";
    private const string HeaderRow = """<row><c t="inlineStr"><is><t>Name</t></is></c></row>""";
    private const string AdaRow = """<row><c t="inlineStr"><is><t>Ada</t></is></c></row>""";

    [Fact, Slow]
    public async Task Import_WithAValueInExcelsLastRow_IsRefusedWithTheCellPosition()
    {
        using var response = await PostImportFileAsync(
            new ByteArrayContent(SampleFiles.Read("import/far-cell.xlsx")),
            ""
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "too_large");
        Assert.Contains("row 1048576 and column AMJ", (string?)problem["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Import_WithFormattingUpToExcelsLastColumn_Succeeds()
    {
        using var response = await PostImportFileAsync(
            new ByteArrayContent(SampleFiles.Read("import/format-to-xfd.xlsx")),
            ""
        );

        Assert.Equal("1 new", await ReadImportSummaryAsync(response));
    }

    [Fact]
    public async Task Import_WithFormattingInExcelsLastCell_Succeeds()
    {
        const string LastRow = """<row r="1048576"><c r="XFD1048576" s="0"/></row>""";

        using var response = await PostImportFileAsync(
            await BuildWorkbookAsync(SheetZipEntryName, BuildSheet(HeaderRow + AdaRow + LastRow)),
            ""
        );

        Assert.Equal("1 new", await ReadImportSummaryAsync(response));
    }

    [Theory]
    [InlineData("", "<row/>", 1_000_000, "")]
    [InlineData("", """<row r="2000000000"><c r="A2000000000"><v>1</v></c></row>""", 1, "")]
    [InlineData("", """<row r="1"><c r="XFD1"><v>1</v></c></row>""", 1, "")]
    [InlineData("", """<row r="99999"><c r="AMJ99999"><v>1</v></c></row>""", 1, "")]
    [InlineData("", """<row><c r="ZZZZZZ1"/><c r="A1"><v>1</v></c></row>""", 1, "")]
    [InlineData("<row>", """<c r="A1"/>""", 100_000, "</row>")]
    [InlineData("""<row><c t="inlineStr"><is>""", "<r><t>a</t></r>", 30_000, "</is></c></row>")]
    [InlineData("<row><x a='", "a", 3_000_000, "'/></row>")]
    public async Task Import_SmallFileThatExpandsToAHugeSheet_IsRejectedAsTooLarge(
        string start,
        string part,
        int times,
        string end
    )
    {
        const int PartsPerChunk = 10_000;
        var chunk = string.Concat(Enumerable.Repeat(part, PartsPerChunk));
        string[] rows =
        [
            HeaderRow,
            AdaRow,
            start,
            .. Enumerable.Repeat(chunk, times / PartsPerChunk),
            .. Enumerable.Repeat(part, times % PartsPerChunk),
            end,
        ];

        using var response = await PostImportFileAsync(
            await BuildWorkbookAsync(SheetZipEntryName, BuildSheet(rows)),
            ""
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "too_large");
    }

    [Fact]
    public async Task Import_SmallFileWithMillionsOfStyles_IsRejectedAsTooLarge()
    {
        var formats = new StringBuilder().Insert(0, "<xf/>", 2_000_000);
        var styles = $"<styleSheet {XmlNamespaceAttribute}><cellXfs>{formats}</cellXfs></styleSheet>";

        using var response = await PostImportFileAsync(await BuildWorkbookAsync("xl/styles.xml", styles), "");

        await response.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "too_large");
    }

    [Fact]
    public async Task Import_HugeSharedStringHiddenInNestedElements_IsTooLarge()
    {
        var runs = new StringBuilder().Insert(0, $"<t>{new string('x', 60)}</t><si/>", 5_000);
        var strings = $"<sst {XmlNamespaceAttribute}><si><t>Name</t></si><si><t>Ada</t></si><si>{runs}</si></sst>";

        using var response = await PostImportFileAsync(await BuildWorkbookAsync("xl/sharedStrings.xml", strings), "");

        await response.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "too_large");
    }

    [Fact]
    public async Task Import_OfAFormattedSheetWithALargeHiddenSheet_Succeeds()
    {
        using var book = new XLWorkbook();
        book.AddWorksheet().Hide().Cell("A300000").Value = "lookup";
        var people = book.AddWorksheet();
        people.FirstCell().InsertData((string[])["Name", "Ada"]);
        people.Cell("XFD1048576").Style.Font.Bold = true;
        using var file = new MemoryStream();
        book.SaveAs(file);

        using var response = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "");

        Assert.Equal("1 new", await ReadImportSummaryAsync(response));
    }

    [Fact]
    public void Read_CancelledDuringParsing_Stops()
    {
        using var caller = new CancellationTokenSource();
        using var file = new SignallingStream("Name\nAda"u8.ToArray(), caller.Cancel);

        Assert.ThrowsAny<OperationCanceledException>(() => SheetReader.Read(file, charset: null, caller.Token));
    }

    [Theory]
    [InlineData("a;", 5_000, "more than 1,024 columns")]
    [InlineData("a\n", 100_100, "more than 100,000 rows")]
    [InlineData("a", 5_000_000, "longer than 4 MB")]
    public async Task Import_PastALimit_NamesThatLimit(string part, int times, string limit)
    {
        using var response = await PostWithoutGoldenPlanAsync(
            new StringContent(string.Concat(Enumerable.Repeat(part, times)))
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "too_large");
        Assert.Contains(limit, (string?)problem["detail"], StringComparison.Ordinal);
    }

    private static string[] BuildSheet(params string[] rows) =>
        [$"<worksheet {XmlNamespaceAttribute}><sheetData>", .. rows, "</sheetData></worksheet>"];

    /// <summary>
    /// Builds an XLSX file with one attendee, and replaces one of its ZIP entries with the given XML chunks.
    /// </summary>
    private static async Task<ByteArrayContent> BuildWorkbookAsync(string part, params string[] xmlChunks)
    {
        using var book = new XLWorkbook();
        using var template = new MemoryStream();
        book.AddWorksheet().FirstCell().InsertData((string[])["Name", "Ada"]);
        book.SaveAs(template);
        await using var source = new ZipArchive(template);
        Assert.NotNull(source.GetEntry(part));

        using var file = new MemoryStream();
        await using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var entry in source.Entries.Where(entry => entry.FullName != part))
            {
                await using var original = await entry.OpenAsync(Cancellation);
                await using var copy = await zip.CreateEntry(entry.FullName).OpenAsync(Cancellation);
                await original.CopyToAsync(copy, Cancellation);
            }

            await using var replaced = await zip.CreateEntry(part).OpenAsync(Cancellation);
            foreach (var chunk in xmlChunks)
            {
                await replaced.WriteAsync(Encoding.UTF8.GetBytes(chunk), Cancellation);
            }
        }

        return new ByteArrayContent(file.ToArray());
    }

    /// <summary>A file that invokes a callback when it is read, so that a test knows that parsing has begun.</summary>
    private sealed class SignallingStream(byte[] content, Action reading) : MemoryStream(content)
    {
        public override int Read(Span<byte> buffer)
        {
            reading();
            return base.Read(buffer);
        }
    }
}
