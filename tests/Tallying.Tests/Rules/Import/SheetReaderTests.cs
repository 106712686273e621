using System.IO.Compression;
using Actors.Api.Importing;
using Actors.Importing;
using ClosedXML.Excel;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Tests that the reader and its parsers agree on what a file contains.</summary>
public sealed class SheetReaderTests
{
    [Theory]
    [InlineData("Name,Size\nAda,5\" disk", "1 Name|Size", "2 Ada|5\" disk")]
    [InlineData("Name,Size\n\"Ada\nKing\",5\" disk\nBob,", "1 Name|Size", "2 Ada King|5\" disk", "3 Bob|")]
    [InlineData("Name\r\n\r\n\"Big\" Al\r\n\"\"\"Cy\"\"\n\"", "1 Name", "3 Big Al", "4 \"Cy\"")]
    [InlineData("Curie, Marie, Dr;m@example.org", "1 Curie, Marie, Dr|m@example.org")]
    [InlineData("Name|Email\nCurie, Marie|m@example.org", "1 Name|Email", "2 Curie, Marie|m@example.org")]
    [InlineData("\uFEFF\"Name\";Town\nZoé;Łódź", "1 Name|Town", "2 Zoé|Łódź")]
    public void Read_CsvWithQuotesOrCommasInItsCells_KeepsThemAsText(string csv, params string[] rows)
    {
        var sheet = Read(Encoding.UTF8.GetBytes(csv));

        Assert.Equal(rows, sheet.Rows.Select(row => $"{row.Line} {string.Join('|', row.Cells)}"));
    }

    [Theory]
    [InlineData("Bob\n", 1, "")]
    [InlineData("Bob\n", 1, "\"Cy\"")]
    [InlineData("Bob\n", 1, "\"\"")]
    [InlineData("Bob and his many friends\n", 400_000, "")]
    public void Read_CsvWithAnUnclosedQuote_NamesItsLine(string row, int count, string end)
    {
        var csv = new StringBuilder("Name\n\n\"Ada\n").Insert(11, row, count).Append(end);

        var exception = Assert.Throws<SheetException>(() => Read(Encoding.UTF8.GetBytes($"{csv}")));

        Assert.Contains("line 3 is not closed", exception.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Name|Bus\nAda|2\nBob|3", 2)]
    [InlineData("Name\nCafé | Bar\nBob", 1)]
    [InlineData("Name,Buses\nAda,1|2|3\nBob,2|3", 2)]
    public void Read_CsvWithBars_SplitsAtThemOnlyIfTheyAreItsDelimiter(string csv, int columns) =>
        Assert.All(Read(Encoding.UTF8.GetBytes(csv)).Rows, row => Assert.Equal(columns, row.CellCount));

    [Fact]
    public void Read_WorkbookWithErrors_TellsThemFromEmptyCells_AndSkipsRowsOfErrorsAlone()
    {
        using var book = new XLWorkbook();
        var sheet = book.AddWorksheet();
        sheet.Cell("A1").Value = "Ada";
        sheet.Cell("B1").Value = XLError.NoValueAvailable;
        sheet.Cell("C1").Value = XLError.CellReference;
        sheet.Cell("B2").Value = XLError.NoValueAvailable;
        using var file = new MemoryStream();
        book.SaveAs(file);

        Assert.Equal("Ada|#N/A|#REF!", string.Join('|', Assert.Single(Read(file.ToArray()).Rows).Cells));
    }

    [Fact]
    public void Read_StrictWorkbook_MarksTheSameRows()
    {
        var strict = Rewrite(xml =>
            xml.Replace(
                    "schemas.openxmlformats.org/spreadsheetml/2006",
                    "purl.oclc.org/ooxml/spreadsheetml",
                    StringComparison.Ordinal
                )
                .Replace(
                    "schemas.openxmlformats.org/officeDocument/2006",
                    "purl.oclc.org/ooxml/officeDocument",
                    StringComparison.Ordinal
                )
        );

        AssertSameAsTheSample(strict);
    }

    [Fact]
    public void Read_WorkbookWithLowerCaseReferences_KeepsEveryColumn() =>
        AssertSameAsTheSample(Rewrite(xml => xml.Replace("<c r=\"B", "<c r=\"b", StringComparison.Ordinal)));

    [Theory]
    [InlineData("sheet1.xml", "sheet1.bin")]
    [InlineData("workbook.xml", "workbook.bin")]
    [InlineData("xl/", "other/")]
    public void Read_WorkbookWithPartsThatAreNotInspected_IsUnreadable(string usual, string other)
    {
        var file = Rewrite(
            xml => xml.Replace(usual, other, StringComparison.Ordinal),
            name => name.Replace(usual, other, StringComparison.Ordinal)
        );

        Assert.Equal(SheetError.Unreadable, Assert.Throws<SheetException>(() => Read(file)).Error);
    }

    private static Sheet Read(byte[] file) =>
        SheetReader.Read(new MemoryStream(file), charset: null, TestContext.Current.CancellationToken)[0];

    private static byte[] ReadSample() => SampleFiles.Read("import/hidden-rows.xlsx");

    private static void AssertSameAsTheSample(byte[] file)
    {
        var expected = Read(ReadSample()).Rows;

        Assert.Contains(expected, row => row.Mark is RowMark.Hidden);
        Assert.Equal(expected.Select(Describe), Read(file).Rows.Select(Describe));

        static string Describe(SheetRow row) => $"{row.Line} {row.Mark} {string.Join('|', row.Cells)}";
    }

    private static byte[] Rewrite(Func<string, string> changeXml, Func<string, string>? changeName = null)
    {
        using var source = new ZipArchive(new MemoryStream(ReadSample()));
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var entry in source.Entries)
            {
                using var reader = new StreamReader(entry.Open());
                using var writer = new StreamWriter(
                    zip.CreateEntry(changeName?.Invoke(entry.FullName) ?? entry.FullName).Open()
                );
                writer.Write(changeXml(reader.ReadToEnd()));
            }
        }

        return file.ToArray();
    }
}
