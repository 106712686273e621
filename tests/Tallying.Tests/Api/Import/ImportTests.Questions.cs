using ClosedXML.Excel;
using static Actors.ApiKit.ImportReports;

namespace Actors.Tallying.Tests.Api;

// How the route reports questions and takes their answers.
public sealed partial class ImportTests
{
    [Theory]
    [InlineData("indico.csv", "answers=status-7-")]
    [InlineData("noheader.csv", "headerLine=")]
    [InlineData("hidden-rows.xlsx", "answers=hidden:")]
    public async Task Import_WithAnOpenQuestion_IsRefusedAndNamesTheParameter(string name, string parameter)
    {
        using var response = await PostImportFileAsync(new ByteArrayContent(SampleFiles.Read($"import/{name}")), "");

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "questions_open");
        Assert.Contains(parameter, (string?)problem["detail"], StringComparison.Ordinal);
        Assert.Empty(await ListAttendeesAsync());
    }

    [Fact]
    public async Task Import_XlsWhoseSectorsFormALoop_IsRefused()
    {
        // Zeroing the first sector of the allocation table makes every chain lead to sector 0 for ever.
        var file = SampleFiles.Read("import/hidden-rows.xls");
        Array.Clear(file, (BitConverter.ToInt32(file, 76) + 1) * 512, 512);

        using var response = await PostImportFileAsync(new ByteArrayContent(file), "");

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "file_unreadable");
    }

    [Fact]
    public async Task Import_WorkbookWithSeveralSheetsAndLongNumbers_AsksAndLosesNoDigits()
    {
        using var book = new XLWorkbook();
        book.AddWorksheet("Staff").FirstCell().InsertData((string[])["Name", "Cy"]);
        var sheet = book.AddWorksheet("Guests");
        sheet.FirstCell().InsertData((string[])["Name", "Ada", "Bob"]);
        sheet.Cell("B1").Value = "Ticket #";
        sheet.Cell("B2").Value = 42;
        sheet.Cell("B2").Style.NumberFormat.Format = @"00\-000";
        sheet.Cell("B3").Value = 91000001234500001d;
        using var file = new MemoryStream();
        book.SaveAs(file);

        using var open = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "");
        using var chosen = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "sheet=Guests");

        await open.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "questions_open");
        Assert.Equal("1 new, 1 refused, line 3 number_rounded", await ReadImportSummaryAsync(chosen));
        Assert.Equal("00-042", Assert.Single(await ListAttendeesAsync()).Reference);
    }

    [Fact]
    public async Task Import_Categories_MapToTheChosenTicketTypes()
    {
        const string Rows = "Name;Category\nBob;Sponsor\nCy;Guest\nDi;T-shirt";
        await ImportAsync("Name;Category\nAda;VIP");
        using var preview = await PostImportFileAsync(new StringContent(Rows), "preview=true");
        var ids = (await preview.ReadJsonAsync())["questions"]!.AsArray().Select(item => (string?)item!["id"]).ToList();

        var summary = await ImportAsync(Rows, $"answers={ids[0]}:type.vip,{ids[1]}:none,{ids[2]}:invalid");

        Assert.Equal("2 new, 1 cancelled", summary);
        Assert.Equal("vip,vip,", string.Join(',', (await ListAttendeesAsync()).Select(holder => holder.Type)));
        Assert.Single(await ListTicketTypesAsync());
    }
}
