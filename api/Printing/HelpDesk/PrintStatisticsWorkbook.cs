using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Printing;

/// <summary>Writes print statistics as a report: the period, a table and its totals.</summary>
internal sealed class PrintStatisticsWorkbook(PrintStatistics statistics, Language language)
{
    private const int ColumnWidth = 24;

    public string FileName => $"prints-{statistics.By}-{FirstDay:O}-{LastDay:O}.xlsx".ToLowerInvariant();

    private DateOnly FirstDay => DateOnly.ParseExact(statistics.From, "O");

    private DateOnly LastDay => DateOnly.ParseExact(statistics.To, "O");

    public static string[] GetFigureTitles(Language language) =>
        [language.L("Prints"), language.L("Sheets"), language.L("Of which released"), language.L("Of which refunded")];

    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        Workbook.WriteAsync(
            output,
            book => WriteSheetAsync(book, language.L("Statistics"), cancellationToken),
            complete: null,
            cancellationToken
        );

    public async Task WriteSheetAsync(Spreadsheet book, string sheetName, CancellationToken cancellationToken)
    {
        var text = book.AddStyle(Workbook.TextStyle);
        var bold = book.AddStyle(new Style { Font = { Bold = true } });
        var date = book.AddStyle(new Style { Format = NumberFormat.Standard(StandardNumberFormat.ShortDate) });
        string[] titles = [GetNameTitle(), .. GetFigureTitles(language)];
        var options = new WorksheetOptions();
        for (var column = 1; column <= titles.Length; column++)
        {
            options.Column(column).Width = ColumnWidth;
        }

        await book.StartWorksheetAsync(sheetName, options, cancellationToken);
        await AddRowAsync([Title(language.P("period", "From")), Day(FirstDay)]);
        await AddRowAsync([Title(language.P("period", "To")), Day(LastDay)]);
        if (statistics.CompleteFrom is { } completeFrom && completeFrom > FirstDay)
        {
            await AddRowAsync([Title(DescribeGap(completeFrom))]);
        }

        await AddRowAsync(statistics.IsCut ? [Title(DescribeCut())] : []);
        await AddRowAsync([.. titles.Select(Title)]);
        foreach (var row in statistics.SortRows())
        {
            var name =
                statistics.By is PrintSumBy.Day
                    ? Day(DateOnly.ParseExact(row.Key, "O"))
                    : Workbook.CreateTextCell(row.GetName(statistics.By, language), text);
            await AddRowAsync([name, new(row.Prints), new(row.Sheets), new(row.Released), new(row.Refunded)]);
        }

        await AddRowAsync([
            Title(language.L("Total")),
            new(statistics.Prints, bold),
            new(statistics.Sheets, bold),
            new(statistics.Released, bold),
            new(statistics.Refunded, bold),
        ]);

        Cell Title(string title) => Workbook.CreateTextCell(title, bold);
        Cell Day(DateOnly day) => new(day.ToDateTime(default), date);
        ValueTask AddRowAsync(Cell[] cells) => book.AddRowAsync(cells, cancellationToken);
    }

    private string GetNameTitle() =>
        statistics.By switch
        {
            PrintSumBy.Day => language.L("Day"),
            PrintSumBy.Member => language.L("Member"),
            PrintSumBy.Group => language.L("Group"),
            _ => language.L("Print terminal"),
        };

    private string DescribeGap(DateOnly completeFrom) =>
        language.L(
            "The figures by member are complete from {date}. Earlier prints may be listed under “No member”.",
            language.FormatDate(completeFrom)
        );

    private string DescribeCut() =>
        language.N(
            "Only the first {count} row is counted. Choose a shorter period.",
            "Only the first {count} rows are counted. Choose a shorter period.",
            statistics.Rows.Length
        );
}
