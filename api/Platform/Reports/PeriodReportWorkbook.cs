using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Reports;

/// <summary>Writes a report as a summary, followed by a sheet for each module with its months and tables.</summary>
internal sealed class PeriodReportWorkbook(
    PeriodReport report,
    Language language,
    Spreadsheet book,
    CancellationToken cancellationToken
)
{
    private const int LabelWidth = 44;
    private const int NumberWidth = 22;
    private const int SizedColumns = 16;

    private readonly StyleId _text = book.AddStyle(Workbook.TextStyle);
    private readonly StyleId _bold = book.AddStyle(
        new Style { Font = { Bold = true }, Alignment = { WrapText = true } }
    );
    private readonly StyleId _date = book.AddStyle(
        new Style { Format = NumberFormat.Standard(StandardNumberFormat.ShortDate) }
    );

    public static Task WriteAsync(
        PeriodReport report,
        Language language,
        Stream output,
        CancellationToken cancellationToken
    ) =>
        Workbook.WriteAsync(
            output,
            book => new PeriodReportWorkbook(report, language, book, cancellationToken).WriteSheetsAsync(),
            complete: null,
            cancellationToken
        );

    private static Cell Number(double? value) =>
        new(value is { } known ? Math.Round(known, 1, MidpointRounding.AwayFromZero) : null);

    private async Task WriteSheetsAsync()
    {
        await StartSheetAsync(language.P("sheet of a report", "Summary"));
        foreach (var module in report.Modules)
        {
            await AddRowAsync();
            await AddRowAsync(Title(module.Title), Title(language.L("Period")), Title(language.L("Year before")));
            foreach (var figure in module.Figures)
            {
                await AddRowAsync(Text(GetLabel(figure)), Number(figure.Value), Number(figure.YearBefore));
            }

            await AddGapAsync(module);
        }

        foreach (var module in report.Modules)
        {
            await WriteModuleAsync(module);
        }
    }

    private async Task WriteModuleAsync(ModuleFigures module)
    {
        await StartSheetAsync(module.Title);
        await AddGapAsync(module);
        await AddMonthsAsync(module, report.Months, figure => [.. figure.Months, figure.Value]);
        await AddMonthsAsync(module, report.Months.Select(month => month.ToYearBefore()), figure =>
            [.. figure.MonthsYearBefore, figure.YearBefore]
        );
        foreach (var breakdown in module.Breakdowns.Where(breakdown => breakdown.Rows.Count > 0))
        {
            var labels = breakdown.Columns.Select(column => column.Label).ToList();
            var earlier = labels.Select(label => language.L("{figure}, year before", label));
            await AddRowAsync();
            await AddRowAsync([Title(breakdown.Label), .. labels.Concat(earlier).Select(Title)]);
            foreach (var row in breakdown.Rows)
            {
                await AddRowAsync([
                    Text(row.Label),
                    .. row.Values.Concat(row.YearBefore).Select(value => Number(value)),
                ]);
            }
        }
    }

    /// <param name="getValues">Returns a figure's value for each month, followed by that of the whole period.</param>
    private async Task AddMonthsAsync(
        ModuleFigures module,
        IEnumerable<ReportPeriod> months,
        Func<FigureValues, double?[]> getValues
    )
    {
        var columns = module.Figures.Select(getValues).ToList();
        Cell[] names = [.. months.Select(month => Text(month.Format(language))), Title(language.L("Whole period"))];
        await AddRowAsync();
        await AddRowAsync([Title(language.L("Month")), .. module.Figures.Select(figure => Title(GetLabel(figure)))]);
        foreach (var (row, name) in names.Index())
        {
            await AddRowAsync([name, .. columns.Select(values => Number(values[row]))]);
        }
    }

    private async Task StartSheetAsync(string name)
    {
        var options = new WorksheetOptions();
        for (var column = 1; column <= SizedColumns; column++)
        {
            options.Column(column).Width = column == 1 ? LabelWidth : NumberWidth;
        }

        await book.StartWorksheetAsync(name, options, cancellationToken);
        await AddRowAsync(Title(language.L("Period")), Date(report.From), Date(report.To));
        await AddRowAsync(Title(language.L("Year before")), Date(report.YearBefore.From), Date(report.YearBefore.To));
    }

    private async Task AddGapAsync(ModuleFigures module)
    {
        if (module.DescribeGap(report.YearBefore.From, language) is { } gap)
        {
            await AddRowAsync(Text(gap));
        }
    }

    private string GetLabel(FigureValues figure) =>
        figure.IsDays ? language.L("{figure} (days)", figure.Label) : figure.Label;

    private Cell Text(string text) => Workbook.CreateTextCell(text, _text);

    private Cell Title(string text) => Workbook.CreateTextCell(text, _bold);

    private Cell Date(DateOnly day) => new(day.ToDateTime(default), _date);

    private ValueTask AddRowAsync(params Cell[] cells) => book.AddRowAsync(cells, cancellationToken);
}
