using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Permits;

/// <summary>The sheets with an overview's figures: one by month and, for all departments, one by department.</summary>
internal sealed class FigureSheets(Overview overview, Language language)
{
    private const int LabelWidth = 36;
    private const int ValueWidth = 11;
    private const int HeaderHeight = 48;

    /// <summary>The parts of a total follow it, indented.</summary>
    private static readonly ImmutableArray<Metric> s_parts = [.. Metric.DecisionsByKind, .. Metric.BacklogByAge];

    private static readonly ImmutableArray<Metric> s_dossierMetrics =
    [
        Metric.Submitted,
        Metric.Decided,
        .. Metric.DecisionsByKind,
        Metric.Backlog,
        .. Metric.BacklogByAge,
        Metric.Median,
        Metric.Ninetieth,
        Metric.OpenAlerts,
    ];

    private static Style HeaderStyle =>
        new()
        {
            Font = { Bold = true, Color = System.Drawing.Color.White },
            Fill = { Color = System.Drawing.Color.FromArgb(0x0B, 0x3F, 0x46) },
            Alignment = new()
            {
                Horizontal = HorizontalAlignment.Right,
                Vertical = VerticalAlignment.Center,
                WrapText = true,
            },
        };

    private string Month => $"{overview.Period.From:yyyy-MM}";

    public async Task WriteAsync(Spreadsheet book, CancellationToken cancellationToken)
    {
        await WriteMonthsAsync(book, cancellationToken);
        if (overview is { Department: null, HasDossiers: true })
        {
            await WriteDepartmentsAsync(book, cancellationToken);
        }
    }

    private static Cell CreateValue(Spreadsheet book, Metric metric, Figures figures, bool isBold)
    {
        var format = (metric.IsDays ? "0.0" : "#,##0") + (metric.IsIncomplete(figures) ? "\"*\"" : "");
        var style = book.AddStyle(
            new Style
            {
                Format = NumberFormat.Custom(format),
                Font = { Bold = isBold },
                Alignment = new() { Horizontal = HorizontalAlignment.Right },
            }
        );
        return metric.GetValue(figures) is { } value ? new Cell(value, style) : new Cell("–", style);
    }

    private static Cell CreateLabel(Spreadsheet book, string text, bool isBold, int indent = 0) =>
        Workbook.CreateTextCell(
            text,
            book.AddStyle(
                Workbook.TextStyle with
                {
                    Font = new() { Bold = isBold },
                    Alignment = new() { Horizontal = HorizontalAlignment.Left, Indent = indent },
                }
            )
        );

    /// <summary>The newest month comes first, so that it and its change are seen without scrolling.</summary>
    private async Task WriteMonthsAsync(Spreadsheet book, CancellationToken cancellationToken)
    {
        var months = overview.Months.Reverse().ToList();
        var monthNames = months.Select(month => month.From.ToString("MMM yyyy", language.Culture)).ToList();
        string[] header = [monthNames[0], language.P("permit workbook", "Change"), .. monthNames.Skip(1)];
        await StartAsync(book, language.P("permit workbook", "{month} - Figures", Month), header, cancellationToken);
        var percent = book.AddStyle(new Style { Format = NumberFormat.Custom("+0%;-0%;0%") });
        var metrics = (overview.HasDossiers ? s_dossierMetrics : []).AddRange(
            overview.HasRegister ? Metric.OfRegister : []
        );
        foreach (var metric in metrics)
        {
            var isPart = s_parts.Contains(metric);
            var change = metric.GetChange(overview.Current, overview.Previous);
            await book.AddRowAsync(
                [
                    CreateLabel(book, GetLabel(metric), isBold: !isPart, indent: isPart ? 1 : 0),
                    CreateValue(book, metric, overview.Current, isBold: true),
                    new Cell(change / 100.0, percent),
                    .. months.Skip(1).Select(month => CreateValue(book, metric, month, isBold: false)),
                ],
                cancellationToken
            );
        }

        await WriteFootnotesAsync(book, months, cancellationToken);
    }

    private async Task WriteDepartmentsAsync(Spreadsheet book, CancellationToken cancellationToken)
    {
        var name = language.P("permit workbook", "{month} - Departments", Month);
        await StartAsync(book, name, [.. s_dossierMetrics.Select(GetLabel)], cancellationToken);
        foreach (var department in overview.Departments)
        {
            await AddRowAsync(department.Group.GetLabel(language), department.Current, isBold: false);
        }

        await AddRowAsync(language.L("Total"), overview.Current, isBold: true);
        await WriteFootnotesAsync(book, [overview.Current], cancellationToken);

        async Task AddRowAsync(string label, Figures figures, bool isBold) =>
            await book.AddRowAsync(
                [
                    CreateLabel(book, label, isBold),
                    .. s_dossierMetrics.Select(metric => CreateValue(book, metric, figures, isBold)),
                ],
                cancellationToken
            );
    }

    private async Task StartAsync(Spreadsheet book, string name, string[] header, CancellationToken cancellationToken)
    {
        var sheet = new WorksheetOptions
        {
            FrozenColumns = 1,
            FrozenRows = 3,
            DefaultColumnWidth = ValueWidth,
        };
        sheet.Column(1).Width = LabelWidth;
        await book.StartWorksheetAsync(SheetNames.Create(name), sheet, cancellationToken);
        var subject = overview.Department
            ?? (overview.HasDossiers ? MonthlyReport.AllDepartments : ManualPermits.Group);
        var title = $"{subject.GetLabel(language)} – {overview.Period.Format(language)}";
        var titleStyle = book.AddStyle(
            Workbook.TextStyle with
            {
                Font = new() { Bold = true, Size = 14 },
            }
        );
        await book.AddRowAsync([Workbook.CreateTextCell(title, titleStyle)], cancellationToken);
        await book.AddRowAsync(
            [new Cell(overview.Gap?.Describe(language), book.AddStyle(ReportStyles.Warning))],
            cancellationToken
        );
        var headerStyle = book.AddStyle(HeaderStyle);
        Cell[] cells = [new Cell("", headerStyle), .. header.Select(text => new Cell(text, headerStyle))];
        await book.AddRowAsync(cells, new RowOptions { Height = HeaderHeight }, cancellationToken);
    }

    private async Task WriteFootnotesAsync(Spreadsheet book, List<Figures> shown, CancellationToken cancellationToken)
    {
        await book.AddRowAsync(Array.Empty<Cell>(), cancellationToken);
        foreach (var footnote in overview.ListDefinitions().Concat(overview.ListFootnotes(shown, language)))
        {
            await book.AddRowAsync([new Cell(language.Translate(footnote))], cancellationToken);
        }
    }

    private string GetLabel(Metric metric) =>
        metric.IsDays
            ? language.P("permit workbook", "{figure} (days)", metric.Label)
            : language.Translate(metric.Label);
}
