using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>A column that may say which rows are valid. It is found by its header or by its values.</summary>
internal sealed partial class StatusColumn
{
    private const string Use = "use";
    private const string Ignore = StatusChoices.NotAStatus;

    /// <summary>The number of different values up to which an unknown column looks like a status.</summary>
    private const int MaxStatusValues = 12;
    private const int MaxListedValues = 20;
    private const int MaxWordLength = 60;
    private const int MaxCodeLength = 3;
    private const int MinRowsForPattern = 4;

    /// <summary>The number of different values that are searched for known words.</summary>
    private const int MaxSearchedValues = 1_000;

    private readonly int _column;
    private readonly string _header;
    private readonly int _rowCount;
    private readonly List<CellValue> _values;

    /// <summary>The values by which the column is classified.</summary>
    private readonly List<CellValue> _typical;
    private readonly bool _isRecognised;
    private readonly bool _isDecidedByUser;
    private readonly Dictionary<string, RowStatus> _statuses = new(StringComparer.Ordinal);
    private RowStatus _statusOfOtherValues;

    private StatusColumn(ImportTable table, int column, bool isChosen)
    {
        _column = column;
        _header = table.Headers[column - 1];
        _rowCount = table.Rows.Count;
        _values =
        [
            .. table
                .Rows.GroupBy(row => row[column], StringComparer.Ordinal)
                .Select(rows => new CellValue(rows.Key, rows.Count(), rows.First())),
        ];
        _typical = WithoutOddValue(_values);
        _isDecidedByUser = table.Answers.ContainsKey(QuestionId);
        _isRecognised = isChosen || StatusWords.IsStatusHeader(_header) || HasValuesOfStatus();
        IsLikely = _isRecognised || HasShapeOfStatus();
    }

    /// <summary>Whether the column is likely to be a status. If it only might be, ignoring it is suggested.</summary>
    public bool IsLikely { get; }

    private string QuestionId => $"column-{_column}";

    /// <summary>Returns the columns that are not imported as a field and may hold a status.</summary>
    public static IEnumerable<StatusColumn> Find(ImportTable table)
    {
        var mapped = table.Columns.ToLookup(pair => pair.Value, pair => pair.Key);
        return Enumerable
            .Range(1, table.Headers.Length)
            .Where(column => mapped[column].All(field => field.IsStatus))
            .Where(column => mapped.Contains(column) || !StatusWords.IsPlaceHeader(table.Headers[column - 1]))
            .Where(column => table.Rows.Any(row => row[column].Length > 0))
            .Select(column => new StatusColumn(table, column, isChosen: mapped.Contains(column)))
            .Where(column => !table.IsOwnExport || column._isRecognised || column.ListRefusals().Any())
            .Where(column => column.IsLikely || column.MightBeStatus() || column.ListRefusals().Any());
    }

    public RowStatus GetStatus(SheetRow row) => _statuses.GetValueOrDefault(row[_column], _statusOfOtherValues);

    /// <summary>Asks whether the column matters and, if so, what each of its values means.</summary>
    /// <param name="show">Returns the text that may be shown for a cell of a row.</param>
    public void Ask(QuestionList questions, StatusChoices choices, Func<SheetRow, string, string> show)
    {
        var topic = Translatable("Column {letter}, “{name}”", ImportTable.GetColumnName(_column), _header);
        var examples = _values
            .Where(value => value.Text.Length > 0)
            .OrderByDescending(value => value.Count)
            .Take(MaxStatusValues)
            .Select(value => $"{Show(value)} ({value.Count})");
        var text = _isRecognised
            ? Translatable("Does “{name}” decide which rows are valid?", _header)
            : Translatable(
                "Does “{name}” decide which rows are valid? It contains: {values}.",
                _header,
                string.Join(", ", examples)
            );
        ImportChoice[] uses =
        [
            new(Use, Translatable("Yes, it is a status")),
            new(Ignore, Translatable("No, it is not a status")),
        ];
        var question = new ImportQuestion(QuestionId, topic, text, _rowCount, uses) { Column = _column };
        question = question with { Answer = _isRecognised ? Use : null, Suggestion = IsLikely ? null : Ignore };
        var use = IsLikely || _isDecidedByUser || MightBeStatus() ? questions.Ask(question) : Ignore;
        if (use == Ignore && !_isDecidedByUser)
        {
            // A "cancelled" among notes concerns only its own rows. A lone "pending" among job titles is a job title.
            foreach (var value in ListRefusals().OrderByDescending(value => value.Count).Take(MaxListedValues))
            {
                var isHarmless = value.Count == 1 && StatusWords.IsOnlyDescriptiveHeader(_header);
                var answer = isHarmless ? choices.ToAnswer(RowStatus.Valid) : null;
                _statuses[value.Text] = AskMeaning(CreateQuestion(value) with { Answer = answer });
            }
        }

        if (use != Use)
        {
            return;
        }

        var listed = ListValuesToAsk();
        foreach (var value in listed)
        {
            var suggestion = choices.ToAnswer(StatusWords.Suggest(_header, value.Text));
            _statuses[value.Text] = AskMeaning(CreateQuestion(value) with { Suggestion = suggestion });
        }

        var otherCount = _rowCount - listed.Sum(value => value.Count);
        if (otherCount > 0)
        {
            var other = Translatable("“{name}” has any other value", _header);
            _statusOfOtherValues = AskMeaning(new($"status-{_column}-other", topic, other, otherCount, choices.All));
        }

        string Show(CellValue value) => ColumnText.Truncate(show(value.FirstRow, value.Text));

        RowStatus AskMeaning(ImportQuestion asked) =>
            StatusChoices.ToStatus(questions.Ask(asked with { Column = _column }));

        ImportQuestion CreateQuestion(CellValue value)
        {
            var shown = Show(value);
            var label =
                shown.Length > 0
                    ? Translatable("“{name}” is “{value}”", _header, shown)
                    : Translatable("“{name}” is empty", _header);
            var id = QuestionList.CreateId($"status-{_column}", value.Text);
            return new(id, topic, label, value.Count, choices.All) { Value = shown };
        }
    }

    /// <summary>Leaves out the only word among numbers, such as "n/a", or the only number among words.</summary>
    private static List<CellValue> WithoutOddValue(List<CellValue> values)
    {
        var kinds = values.Where(value => value.Text.Length > 0).GroupBy(value => IsWord(value.Text));
        return
            kinds.OrderBy(CountRows).ToList() is [var rare, var usual]
            && CountRows(rare) == 1
            && CountRows(usual) >= MinRowsForPattern
            ? values.FindAll(value => value.Text != rare.First().Text)
            : values;
    }

    private static int CountRows(IEnumerable<CellValue> values) => values.Sum(value => value.Count);

    private static bool IsWord(string text) =>
        text.Length is > 0 and <= MaxWordLength && !text.Any(letter => letter is '@' or (>= '0' and <= '9'));

    /// <summary>Returns whether a text has a word in it, as "2 - cancelled" has, but not a code or a link.</summary>
    private static bool HasWord(string text) => IsWord(text) || SeparateWordRegex().IsMatch(text);

    /// <summary>Returns the values that are known to refuse a ticket, such as "cancelled" among notes.</summary>
    private IEnumerable<CellValue> ListRefusals() =>
        _values
            .Take(MaxSearchedValues)
            .Where(value => HasWord(value.Text) && StatusWords.ReadValue(value.Text) > RowStatus.Valid);

    private List<CellValue> ListValuesToAsk()
    {
        if (_values.Count <= MaxListedValues)
        {
            return [.. _values.OrderByDescending(value => value.Count)];
        }

        var frequent = _values.Where(value => value.Text.Length == 0 || value.Count * MaxListedValues >= _rowCount);
        return [.. frequent.Union(ListRefusals()).Take(MaxListedValues)];
    }

    /// <summary>Returns whether known statuses fill most cells, or several cells of a likely column.</summary>
    private bool HasValuesOfStatus()
    {
        var filled = _values.FindAll(value => value.Text.Length > 0);
        var knownCount = CountRows(
            filled.Take(MaxSearchedValues).Where(value => StatusWords.ReadValue(value.Text) is not null)
        );
        return knownCount > 1 && ListRefusals().Any() && (knownCount * 2 > CountRows(filled) || HasShapeOfStatus());
    }

    private bool HasShapeOfStatus()
    {
        // A "no" needs an explanation, even if it is in every row or under a header such as "Amount received".
        var filled = _typical.FindAll(value => value.Text.Length > 0);
        var isLoneValue = CountRows(filled) == 1 && StatusWords.IsOnlyDescriptiveHeader(_header);
        if (_rowCount > 1 && !isLoneValue && StatusWords.MayRefuseByNo(_header, filled.ConvertAll(value => value.Text)))
        {
            return true;
        }

        if (_typical.Count < 2 || StatusWords.IsOnlyDescriptiveHeader(_header))
        {
            return false;
        }

        // Under a header such as "Workshop outcome", numbers and dates describe the row, but words may be decisions.
        var hasWords = filled.Count(value => IsWord(value.Text)) * 2 >= filled.Count;
        if (StatusWords.IsDescriptiveHeader(_header))
        {
            return _typical.Count <= MaxStatusValues && hasWords;
        }

        // A date in a few rows often says when they were cancelled.
        var isSparse = filled.Sum(value => value.Count) * 2 <= _rowCount;
        if (isSparse && filled.TrueForAll(value => DateRegex().IsMatch(value.Text)))
        {
            return true;
        }

        // Single digits are codes or flags, unless they merely number the rows of a short file.
        var hasCodes =
            filled.TrueForAll(value => value.Text is [>= '0' and <= '9'] or "-1")
            && (_typical.Count * 2 <= _rowCount || filled.TrueForAll(value => value.Text is "0" or "1" or "-1"));
        return _typical.Count <= MaxStatusValues && (hasCodes || hasWords);
    }

    /// <summary>Returns whether a few words or codes fill most rows, or some rows lack a date.</summary>
    private bool MightBeStatus()
    {
        if (_rowCount < 2 || StatusWords.IsDescriptiveHeader(_header))
        {
            return false;
        }

        if (_typical is [var only])
        {
            return HasWord(only.Text) || only.Text == "0";
        }

        var filled = _typical.FindAll(value => value.Text.Length > 0);
        if (filled.Count < _typical.Count && filled.TrueForAll(value => DateRegex().IsMatch(value.Text)))
        {
            return true;
        }

        var common = _typical.OrderByDescending(value => value.Count).Take(MaxStatusValues).ToList();
        var isRepetitive = common[0].Count > 1 && common.Sum(value => value.Count) * 3 >= _rowCount * 2;
        var hasCodes =
            _typical.Count * 2 <= _rowCount
            && filled.TrueForAll(value => value.Text.Length <= MaxCodeLength && int.TryParse(value.Text, out _));
        return isRepetitive && (hasCodes || common.Exists(value => HasWord(value.Text)));
    }

    [GeneratedRegex(@"(^|\s)\p{L}{3,}[,.:;]?(\s|$)", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex SeparateWordRegex();

    [GeneratedRegex(@"^\d{1,4}[-/.]\d\d?[-/.]\d", RegexOptions.NonBacktracking)]
    private static partial Regex DateRegex();

    private sealed record CellValue(string Text, int Count, SheetRow FirstRow);
}
