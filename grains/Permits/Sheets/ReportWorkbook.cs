using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Worksheets;

namespace Actors.Permits;

/// <summary>Exports a monthly report as an Excel workbook: work-in-france's sheets, followed by our figures.</summary>
public static class ReportWorkbook
{
    private const int FirstLinkRow = 4;

    public static string GetFileName(MonthlyReport report) =>
        report.Group == MonthlyReport.AllDepartments
            ? $"WIF_{FormatMonth(report)}.xlsx"
            : $"WIF_{FormatMonth(report)}_ud{report.Group.Id}.xlsx";

    public static Task WriteAsync(
        ReportDocument document,
        Language language,
        Stream output,
        CancellationToken cancellationToken
    )
    {
        var figures = new FigureSheets(document.Overview, language);
        if (!document.Overview.HasDossiers)
        {
            // Decisions and nationalities say nothing about the permits that staff enter.
            return Workbook.WriteAsync(
                output,
                book => figures.WriteAsync(book, cancellationToken),
                complete: null,
                cancellationToken
            );
        }

        var summary = new ReportSummarySheet(document.Report, document.Overview.Gap, language);
        return Workbook.WriteAsync(
            output,
            async book =>
            {
                await WriteOriginalSheetsAsync(book, summary, document, language, cancellationToken);
                await figures.WriteAsync(book, cancellationToken);
            },
            file => ReportCharts.AddToWorkbook(file, summary.Charts, language),
            cancellationToken
        );
    }

    private static async Task WriteOriginalSheetsAsync(
        Spreadsheet book,
        ReportSummarySheet summary,
        ReportDocument document,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var report = document.Report;
        var styles = new ReportStyles(book);
        var summaryName = SheetNames.Create(language.P("permit workbook", "{month} - Summary", FormatMonth(report)));
        var linksName = language.P("permit workbook", "{month} - Refused", FormatMonth(report));
        await summary.WriteAsync(book, styles, summaryName, cancellationToken);
        if (document.Links is not { } links)
        {
            return;
        }

        // Worksheet names must be unique, but two long translations can be equal after truncation.
        var firstNumber = summaryName.Equals(SheetNames.Create(linksName), StringComparison.OrdinalIgnoreCase) ? 2 : 1;
        foreach (var (index, keys) in report.Refused.GetKnownKeys().Chunk(Workbook.MaxRows - FirstLinkRow).Index())
        {
            var name = SheetNames.Create(linksName, firstNumber + index);
            var urls = keys.Select(links.GetUrl);
            await WriteRefusedDossiersSheetAsync(book, styles, name, urls, language, cancellationToken);
        }
    }

    private static string FormatMonth(MonthlyReport report) => $"{report.Month:yyyy-MM}";

    private static async Task WriteRefusedDossiersSheetAsync(
        Spreadsheet book,
        ReportStyles styles,
        string name,
        IEnumerable<string> urls,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var sheet = new WorksheetOptions();
        sheet.Column(1).Width = 4;
        sheet.Column(2).Width = 75;
        await book.StartWorksheetAsync(name, sheet, cancellationToken);
        await book.AddRowAsync(Array.Empty<Cell>(), cancellationToken);
        await book.AddRowAsync(
            [default, new Cell(language.P("permit workbook", "Monthly report - refused dossiers"), styles.Title)],
            new RowOptions { Height = ReportSummarySheet.TitleRowHeight },
            cancellationToken
        );
        await book.AddRowAsync(Array.Empty<Cell>(), cancellationToken);
        foreach (var url in urls)
        {
            await book.AddRowAsync([default, Workbook.CreateLinkCell(url, styles.Link)], cancellationToken);
        }
    }
}
