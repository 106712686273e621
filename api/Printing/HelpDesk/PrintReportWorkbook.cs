using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Printing;

/// <summary>Writes a period's report: sheets by month and terminal, by day, by member, and by month and group.</summary>
internal sealed class PrintReportWorkbook(
    PrintPeriodReport report,
    PrintStatisticsWorkbook days,
    PrintStatisticsWorkbook members,
    Language language
)
{
    private const int ColumnWidth = 24;

    public string FileName => $"prints-{report.From:O}-{report.To:O}.xlsx";

    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        Workbook.WriteAsync(
            output,
            async book =>
            {
                await WriteMonthsAsync(book, PrintSumBy.Terminal, cancellationToken);
                await days.WriteSheetAsync(book, language.L("Sheets by day"), cancellationToken);
                await members.WriteSheetAsync(book, language.L("Members"), cancellationToken);
                await WriteMonthsAsync(book, PrintSumBy.Group, cancellationToken);
            },
            complete: null,
            cancellationToken
        );

    private async Task WriteMonthsAsync(Spreadsheet book, PrintSumBy by, CancellationToken cancellationToken)
    {
        var isByGroup = by is PrintSumBy.Group;
        var text = book.AddStyle(Workbook.TextStyle);
        var bold = book.AddStyle(new Style { Font = { Bold = true } });
        var date = book.AddStyle(new Style { Format = NumberFormat.Standard(StandardNumberFormat.ShortDate) });
        string[] titles =
        [
            language.L("Month"),
            isByGroup ? language.L("Group") : language.L("Print terminal"),
            .. PrintStatisticsWorkbook.GetFigureTitles(language),
        ];
        var options = new WorksheetOptions();
        for (var column = 1; column <= titles.Length; column++)
        {
            options.Column(column).Width = ColumnWidth;
        }

        await book.StartWorksheetAsync(
            isByGroup ? language.L("Groups") : language.L("Statistics"),
            options,
            cancellationToken
        );
        await AddRowAsync([Title(language.P("period", "From")), new(report.From.ToDateTime(default), date)]);
        await AddRowAsync([Title(language.P("period", "To")), new(report.To.ToDateTime(default), date)]);
        await AddRowAsync([]);
        await AddRowAsync([.. titles.Select(Title)]);
        foreach (var section in report.Months.Add(report.Total))
        {
            foreach (var row in isByGroup ? section.Groups : section.Terminals)
            {
                await AddRowAsync([
                    Workbook.CreateTextCell(section.GetTitle(language), text),
                    Workbook.CreateTextCell(row.GetName(by, language), text),
                    new(row.Prints),
                    new(row.Sheets),
                    new(row.Released),
                    new(row.Refunded),
                ]);
            }

            await AddRowAsync([
                Title(section.GetTitle(language)),
                Title(isByGroup ? language.L("All groups") : language.L("All print terminals")),
                new(section.Prints, bold),
                new(section.Sheets, bold),
                new(section.Released, bold),
                new(section.Refunded, bold),
            ]);
        }

        Cell Title(string title) => Workbook.CreateTextCell(title, bold);
        ValueTask AddRowAsync(Cell[] cells) => book.AddRowAsync(cells, cancellationToken);
    }
}
