using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Permits;

/// <summary>
/// The first sheet of a monthly report's workbook. The cells are laid out as in work-in-france's report, with
/// charts added below them.
/// </summary>
internal sealed class ReportSummarySheet(MonthlyReport report, DataGap? gap, Language language)
{
    public const int TitleRowHeight = 24;

    private const int MaxNationalities = 10;
    private const int FirstNationalityRow = 17;
    private const int RowHeight = 20;
    private static readonly int[] s_columnWidths = [4, 15, 18, 9, 9, 4, 15, 18, 9, 9];

    private readonly AcceptedPermitsSection[] _sections =
    [
        new('B', language.P("permit workbook", "Permits over 3 months"), report.AcceptedLong, language),
        new('G', language.P("permit workbook", "Permits up to 3 months"), report.AcceptedShort, language),
    ];

    private readonly ImmutableArray<(string Label, long Value)> _decisionCounts =
    [
        (
            language.P("permit workbook", "Accepted permits"),
            report.AcceptedLong.Keys.Length + report.AcceptedShort.Keys.Length
        ),
        (language.P("permit workbook", "Refused permits"), report.Refused.Keys.Length),
        (language.P("permit workbook", "Dismissed"), report.Filed.Keys.Length),
    ];

    public IEnumerable<BarChart> Charts =>
        [
            new(
                language.P("permit workbook", "Decisions this month"),
                LeftColumn: 1,
                TopRow: 28,
                RightColumn: 10,
                BottomRow: 38,
                LabelCellRange: "$G$4:$G$6",
                ValueCellRange: "$H$4:$H$6",
                _decisionCounts
            ),
            .. _sections.Where(block => block.TopNationalityCounts.Length > 0).Select(block => block.Chart),
        ];

    public async Task WriteAsync(
        Spreadsheet book,
        ReportStyles styles,
        string name,
        CancellationToken cancellationToken
    )
    {
        var sheet = new WorksheetOptions();
        foreach (var (column, width) in s_columnWidths.Index())
        {
            sheet.Column(column + 1).Width = width;
        }

        await book.StartWorksheetAsync(name, sheet, cancellationToken);
        var monthName = language.Culture.DateTimeFormat.GetMonthName(report.Month.Month);
        var lastRow = FirstNationalityRow - 1 + _sections.Max(block => block.TopNationalityCounts.Length);
        var rows = Enumerable.Range(1, lastRow).ToDictionary(row => row, _ => new Cell[s_columnWidths.Length]);
        SetMerged(2, 'B', 'J', language.P("permit workbook", "Monthly report - summary"), styles.Title);
        SetPair(
            4,
            'B',
            language.P("permit workbook", "Year"),
            Workbook.CreateTextCell($"{report.Month.Year}", styles.Text)
        );
        SetPair(5, 'B', language.P("permit workbook", "Month"), Workbook.CreateTextCell(monthName, styles.Text));
        SetPair(
            6,
            'B',
            language.P("permit workbook", "Department"),
            Workbook.CreateTextCell(report.Group.GetLabel(language), styles.Text)
        );
        SetPairs(4, 'G', _decisionCounts);
        if (gap is not null)
        {
            rows[8][1] = new Cell(gap.Describe(language), book.AddStyle(ReportStyles.Warning));
        }

        foreach (var block in _sections)
        {
            SetMerged(10, block.LabelColumn, block.LastColumn, block.Title, styles.Section);
            SetPairs(12, block.LabelColumn, [(language.P("permit workbook", "Accepted"), block.Accepted.Keys.Length)]);
            SetMerged(
                14,
                block.LabelColumn,
                block.LastColumn,
                language.P("permit workbook", "Top 10 nationalities"),
                styles.Caption
            );
            rows[16][block.LabelColumn - 'A'] = new Cell(language.P("permit workbook", "Nationality"), styles.Header);
            rows[16][block.ValueColumn - 'A'] = new Cell(language.P("permit workbook", "Count"), styles.Header);
            SetPairs(FirstNationalityRow, block.LabelColumn, block.TopNationalityCounts);
        }

        foreach (var (row, cells) in rows)
        {
            int? height = row switch
            {
                2 => TitleRowHeight,
                10 or 12 or 14 or 16 => RowHeight,
                _ => null,
            };
            await book.AddRowAsync(cells, new RowOptions { Height = height }, cancellationToken);
        }

        void SetPair(int row, char column, string label, Cell value)
        {
            rows[row][column - 'A'] = Workbook.CreateTextCell(label, styles.Text);
            rows[row][column - 'A' + 1] = value;
        }

        void SetPairs(int row, char column, ImmutableArray<(string Label, long Value)> pairs)
        {
            foreach (var (label, value) in pairs)
            {
                SetPair(row++, column, label, new Cell(value, styles.Number));
            }
        }

        // Every cell in a merged range needs the style, because each one draws its own part of the border.
        void SetMerged(int row, char from, char to, string text, StyleId style)
        {
            book.MergeCells($"{from}{row}:{to}{row}");
            for (var column = from; column <= to; column++)
            {
                rows[row][column - 'A'] = new Cell(column == from ? text : null, style);
            }
        }
    }

    /// <summary>
    /// A four-column section of the sheet. There are two: one for accepted permits longer than three months, and one
    /// for shorter permits.
    /// </summary>
    private sealed record AcceptedPermitsSection(
        char LabelColumn,
        string Title,
        ReportCategory Accepted,
        Language Language
    )
    {
        public char ValueColumn => (char)(LabelColumn + 1);

        public char LastColumn => (char)(LabelColumn + 3);

        public ImmutableArray<(string Label, long Value)> TopNationalityCounts { get; } =
        [
            .. Accepted
                .Nationalities.Take(MaxNationalities)
                .Select(item =>
                    (
                        item.Nationality.Length == 0
                            ? Language.P("permit workbook", "not stated")
                            : Workbook.RemoveInvalidXmlChars(item.Nationality),
                        (long)item.Count
                    )
                ),
        ];

        public BarChart Chart =>
            new(
                Language.P("permit workbook", "{category}: nationalities", Title),
                LeftColumn: LabelColumn - 'A',
                TopRow: 39,
                RightColumn: LastColumn - 'A' + 1,
                BottomRow: 58,
                GetCellRange(LabelColumn),
                GetCellRange(ValueColumn),
                TopNationalityCounts
            );

        private string GetCellRange(char column) =>
            $"${column}${FirstNationalityRow}:${column}${FirstNationalityRow + TopNationalityCounts.Length - 1}";
    }
}
