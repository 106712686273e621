namespace Actors.Importing;

/// <summary>Asks the questions that every import shares, and decides from the answers which rows are valid.</summary>
public sealed class RowScreening
{
    private const string Import = "import";
    private const string Skip = "skip";
    private const int MaxExamples = 3;

    private static readonly string[] s_totalWords = Array.ConvertAll(
        (
            "total, totals, totaux, totale, totaal, grand total, subtotal, sous-total, total général, sum, "
            + "summe, somme, suma, count, gesamt, gesamtsumme, zwischensumme, insgesamt, anzahl, "
            + "razem, celkem, итого, всего, 合計, 合计"
        ).Split(','),
        NameKey.From
    );

    private static readonly ImportChoice[] s_rowChoices =
    [
        new(Import, Translatable("Import these rows")),
        new(Skip, Translatable("Leave these rows out")),
    ];

    private readonly ImportTable _table;
    private readonly QuestionList _questions;
    private readonly Func<SheetRow, string, string> _show;
    private readonly Dictionary<int, (RowStatus Status, RowMark Mark)> _excludedLines = [];
    private readonly StatusScreening _statuses;
    private readonly SectionHeadings _sections;

    /// <param name="show">Returns the text that may be shown for a cell of a row, which must not be a secret.</param>
    public RowScreening(
        ImportTable table,
        QuestionList questions,
        StatusChoices choices,
        Func<SheetRow, string, string> show
    )
    {
        _table = table;
        _questions = questions;
        _show = show;
        AskAboutSheet();
        AskAboutHeader();
        EmailFinder.MentionUnused(table, questions);
        var loneNames = LoneNames.FindLines(table);
        _sections = new SectionHeadings(table, row => BeginsWithTotal(row) || loneNames.Contains(row.Line));
        var headings = _sections.Ask(questions, choices, Quote);
        foreach (var (line, status) in headings)
        {
            _excludedLines[line] = (status is RowStatus.Undecided ? status : RowStatus.Skipped, RowMark.Summary);
        }

        foreach (var row in table.Rows.Where(row => table.LeftOut?.Matches(row) is true))
        {
            _excludedLines.TryAdd(row.Line, (RowStatus.Skipped, RowMark.LeftOut));
        }

        AskAboutMarkedRows(loneNames);
        var remainingRows = table.Rows.Where(row => !IsSkipped(row) && !headings.ContainsKey(row.Line));
        var remaining = table with { Rows = [.. remainingRows] };
        _statuses = new StatusScreening(remaining, questions, choices, show);
    }

    /// <summary>Whether the file can mark a row as cancelled. If not, a row says nothing about that.</summary>
    public bool HasStatuses =>
        _statuses.HasColumns
        || _table.Headers.Any(header => StatusWords.IsStatusHeader(header) || StatusWords.IsEvidence(header));

    public RowStatus GetStatus(SheetRow row) =>
        _excludedLines.TryGetValue(row.Line, out var excluded)
            ? excluded.Status
            : (RowStatus)Math.Max((int)_statuses.GetStatus(row), (int)_sections.GetStatus(row));

    /// <summary>Returns a warning for a valid row with a lone value such as "cancelled", or null.</summary>
    public ImportProblem? FindWarning(SheetRow row) =>
        GetStatus(row) is RowStatus.Valid ? _statuses.FindWarning(row) : null;

    /// <summary>Returns the mark for which a row is skipped, if there is one.</summary>
    public RowMark GetSkipMark(SheetRow row) => IsSkipped(row) ? _excludedLines[row.Line].Mark : RowMark.None;

    /// <summary>Like <see cref="FindReason"/>, for imports that also skip the rows whose status is not valid.</summary>
    public ImportProblem? FindReasonOrStatus(SheetRow row) =>
        FindReason(row)
        ?? (
            GetStatus(row) is RowStatus.Valid or RowStatus.Undecided
                ? null
                : new ImportProblem("row_status", Translatable("The row is left out because of its status."))
        );

    /// <summary>Returns why a row is skipped, or null for any other row.</summary>
    public ImportProblem? FindReason(SheetRow row) =>
        _excludedLines.GetValueOrDefault(row.Line).Mark switch
        {
            RowMark.Hidden => new ImportProblem("row_hidden", Translatable("The row is hidden in the file.")),
            RowMark.Struck => new ImportProblem("row_struck", Translatable("The row is struck through in the file.")),
            RowMark.Summary => new ImportProblem("row_summary", Translatable("The row looks like a total or a title.")),
            RowMark.LeftOut => new ImportProblem("row_left_out", Translatable("You chose to leave this row out.")),
            _ => null,
        };

    private static bool IsTotalWord(IEnumerable<char> letters) =>
        s_totalWords.Contains(NameKey.From(string.Concat(letters)));

    /// <summary>Returns whether a word like "Total" is a row's only text. Otherwise, it may be a name.</summary>
    private static bool IsNamedTotal(SheetRow row) =>
        !row.HasEmail && IsTotalWord(row.Cells.SelectMany(cell => cell.Where(char.IsLetter)));

    private static bool BeginsWithTotal(SheetRow row)
    {
        var first = row.Cells.FirstOrDefault(cell => cell.Length > 0) ?? "";
        return !row.HasEmail
            && (IsTotalWord(first.Where(char.IsLetter)) || IsTotalWord(first.TakeWhile(char.IsLetter)));
    }

    private bool IsSkipped(SheetRow row) => _excludedLines.GetValueOrDefault(row.Line).Status is RowStatus.Skipped;

    private void AskAboutSheet()
    {
        if (_table.UnchosenSheets.IsEmpty)
        {
            return;
        }

        _questions.Ask(
            new ImportQuestion(
                ImportQuestion.SheetId,
                Translatable("Layout of the file"),
                Translatable("The file has several sheets, and one is imported at a time. Which one?"),
                _table.Rows.Count,
                [.. _table.UnchosenSheets.Select(name => new ImportChoice(name, Verbatim(name)))]
            )
            {
                Suggestion = _table.IsClearlyBestSheet ? _table.Sheet : null,
            }
        );
    }

    private void AskAboutHeader()
    {
        if (_table.PossibleHeader is not { } row)
        {
            return;
        }

        _questions.Ask(
            new ImportQuestion(
                ImportQuestion.HeaderLineId,
                Translatable("Layout of the file"),
                Translatable("Does line {line} hold the column names? It begins with “{text}”.", row.Line, Quote(row)),
                Count: 1,
                [
                    new ImportChoice($"{row.Line}", Translatable("Yes, these are column names")),
                    new ImportChoice("0", Translatable("No, the file has no column names")),
                ]
            )
        );
    }

    private void AskAboutMarkedRows(HashSet<int> loneNames)
    {
        var oddLines = OddRowFinder.FindLines(_table);
        oddLines.ExceptWith(_sections.CandidateLines.Concat(loneNames));
        var marked = _table
            .Rows.Where(row => !_excludedLines.ContainsKey(row.Line))
            .ToLookup(row => GetMark(row, oddLines.Contains(row.Line)));
        var summaries = marked[RowMark.Summary].ToList();
        AskAboutRows(
            "hidden",
            RowMark.Hidden,
            Translatable("Hidden or filtered out: {rows}", Describe(RowMark.Hidden))
        );
        AskAboutRows("struck", RowMark.Struck, Translatable("Struck through: {rows}", Describe(RowMark.Struck)));
        AskAboutRows("totals", RowMark.Summary, Translatable("Totals or titles: {rows}", Describe(RowMark.Summary)));

        string Describe(RowMark mark)
        {
            var examples = string.Join(", ", marked[mark].Take(MaxExamples).Select(Quote));
            return marked[mark].Skip(MaxExamples).Any() ? $"{examples}, …" : examples;
        }

        void AskAboutRows(string id, RowMark mark, LocalizableText text)
        {
            var rows = marked[mark].ToList();
            if (rows.Count == 0)
            {
                return;
            }

            var isClear = mark is RowMark.Summary && summaries.TrueForAll(row => IsNamedTotal(row) || IsHeader(row));
            var topic = Translatable("Rows that may not belong to the list");
            var answer = _questions.Ask(
                new ImportQuestion(id, topic, text, rows.Count, s_rowChoices)
                {
                    Suggestion = isClear ? Skip : null,
                    Answer = mark is RowMark.Summary && rows.TrueForAll(IsClosingTotal) ? Skip : null,
                }
            );
            if (answer != Import)
            {
                var status = answer is null ? RowStatus.Undecided : RowStatus.Skipped;
                rows.ForEach(row => _excludedLines[row.Line] = (status, mark));
            }
        }
    }

    private RowMark GetMark(SheetRow row, bool isOdd)
    {
        var isSummary = isOdd || BeginsWithTotal(row) || IsHeader(row) || IsTitle(row);
        return isSummary ? RowMark.Summary : row.Mark;
    }

    /// <summary>Returns whether the list ends, below an empty row, with a total or with its own count.</summary>
    private bool IsClosingTotal(SheetRow row) =>
        row.Line == _table.Rows[^1].Line
        && OddRowFinder.FollowsEmptyRow(_table.Rows, _table.Rows.Count - 1)
        && string.Concat(row.Cells.SelectMany(cell => cell.Where(char.IsDigit))) is { Length: > 0 } figure
        && (BeginsWithTotal(row) || (row.FilledCount == 1 && figure == $"{_table.Rows.Count - 1}"));

    /// <summary>Returns whether a row repeats the header, as it does where two lists were pasted together.</summary>
    private bool IsHeader(SheetRow row) =>
        _table.HeaderLine > 0
        && row.FilledCount * 2 > _table.Headers.Length
        && row.Cells.Zip(_table.Headers)
            .All(pair => pair.First.Length == 0 || NameKey.AreSame(pair.First, pair.Second));

    private bool IsTitle(SheetRow row) =>
        _table is { HeaderLine: 0, Rows: [var first, var second, ..] }
        && row.Line == first.Line
        && row.FilledCount == 1
        && (second.FilledCount > 1 || second.Line > row.Line + 1);

    /// <summary>Returns the first cell of a row that is not a secret.</summary>
    private string Quote(SheetRow row)
    {
        var cells = row.Cells.Where((cell, index) => cell.Length > 0 && index + 1 != _table.SecretColumn);
        return ColumnText.Truncate(_show(row, cells.FirstOrDefault("…")));
    }
}
