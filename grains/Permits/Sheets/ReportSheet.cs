using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Worksheets;

namespace Actors.Permits;

/// <summary>Exports a monthly report as an Excel workbook with a summary and a list of the refused dossiers.</summary>
public static class ReportSheet
{
    private const int FirstLinkRow = 4;

    public static string GetFileName(MonthlyReport report) => $"WIF_{FormatMonth(report)}_ud{report.Group.Id}.xlsx";

    public static Task WriteAsync(StoredReport stored, Stream output, CancellationToken cancellationToken)
    {
        var summary = new ReportSummary(stored.Report);
        return Workbook.WriteAsync(
            output,
            book => WriteAsync(book, summary, stored.Report, cancellationToken),
            file => ReportCharts.Add(file, summary.Charts),
            cancellationToken
        );
    }

    private static async Task WriteAsync(
        Spreadsheet book,
        ReportSummary summary,
        MonthlyReport report,
        CancellationToken cancellationToken
    )
    {
        var styles = new ReportStyles(book);
        await summary.WriteAsync(book, styles, $"{FormatMonth(report)} - Synthèse", cancellationToken);
        foreach (var (index, keys) in report.Refused.Keys.Chunk(Workbook.MaxRows - FirstLinkRow).Index())
        {
            var suffix = index == 0 ? "" : $" ({index + 1})";
            await WriteLinksAsync(
                book,
                styles,
                $"{FormatMonth(report)} - dossier refusés{suffix}",
                keys,
                cancellationToken
            );
        }
    }

    private static string FormatMonth(MonthlyReport report) => $"{report.Month:yyyy-MM}";

    private static async Task WriteLinksAsync(
        Spreadsheet book,
        ReportStyles styles,
        string name,
        string[] keys,
        CancellationToken cancellationToken
    )
    {
        var sheet = new WorksheetOptions();
        sheet.Column(1).Width = 4;
        sheet.Column(2).Width = 75;
        await book.StartWorksheetAsync(name, sheet, cancellationToken);
        await book.AddRowAsync(Array.Empty<Cell>(), cancellationToken);
        await book.AddRowAsync(
            [default, new Cell("Rapport Mensuel - dossiers refusés", styles.Title)],
            new RowOptions { Height = ReportSummary.TitleHeight },
            cancellationToken
        );
        await book.AddRowAsync(Array.Empty<Cell>(), cancellationToken);
        foreach (var key in keys)
        {
            await book.AddRowAsync(
                [default, Workbook.CreateLinkCell(DossierLinks.GetUrl(key), styles.Link)],
                cancellationToken
            );
        }
    }
}
