namespace Actors.Importing;

/// <summary>Asks what the values of one column mean, and gives each row the status of its value.</summary>
/// <param name="show">Returns the text that may be shown for a value.</param>
internal sealed class StatusColumn(
    ColumnValues values,
    QuestionList questions,
    StatusChoices choices,
    Func<CellValue, string> show
)
{
    private const string Use = "use";
    private const int MaxListedValues = 20;

    private readonly Dictionary<string, RowStatus> _statuses = new(StringComparer.Ordinal);
    private RowStatus _statusOfOtherValues;

    private LocalizableText Topic => GetTopic(values);

    public static LocalizableText GetTopic(ColumnValues about) =>
        Translatable("Column {letter}, “{name}”", ImportTable.GetColumnName(about.Column), about.Header);

    public static string GetValueQuestionId(int column, string value) =>
        QuestionList.CreateId($"status-{column}", value);

    /// <summary>Returns the ID under which the user says whether a column is a status.</summary>
    public static string GetQuestionId(int column) => $"column-{column}";

    public RowStatus GetStatus(SheetRow row) => _statuses.GetValueOrDefault(row[values.Column], _statusOfOtherValues);

    /// <summary>Asks about every value, unless the user says that the column is no status after all.</summary>
    /// <returns>Whether the column is used as a status.</returns>
    public bool AskAboutAllValues()
    {
        var text = Translatable("Does “{name}” decide which rows are valid?", values.Header);
        ImportChoice[] uses =
        [
            new(Use, Translatable("Yes, it is a status")),
            new(StatusChoices.NotAStatus, Translatable("No, it is not a status")),
        ];
        if (Ask(new(GetQuestionId(values.Column), Topic, text, values.RowCount, uses) { Answer = Use }) != Use)
        {
            return false;
        }

        var listed = ListValuesToAsk();

        // A file in which every row is plainly valid leaves nothing to decide.
        var isSettled = values.ListAll().All(IsPlainlyValid);
        listed.ForEach(value => AskAbout(value, isSettled ? StatusChoices.Valid : null));
        var otherCount = values.RowCount - listed.Sum(value => value.Count);
        if (otherCount > 0)
        {
            var other = Translatable("“{name}” has any other value", values.Header);
            var answer = Ask(
                new($"status-{values.Column}-other", Topic, other, otherCount, choices.All) { HoldsForNextFile = false }
            );
            _statusOfOtherValues = StatusChoices.ToStatus(answer);
        }

        return true;
    }

    /// <summary>Asks only about some cells, such as "cancelled" among remarks. The other rows are valid.</summary>
    public void AskAboutSome(List<CellValue> asked)
    {
        foreach (var value in asked.Take(MaxListedValues))
        {
            AskAbout(value, defaultAnswer: null);
        }

        var others = asked.Skip(MaxListedValues).ToList();
        if (others.Count > 0)
        {
            var text = Translatable("“{name}” has another value like “{value}”", values.Header, show(others[0]));
            var count = others.Sum(value => value.Count);
            var answer = Ask(
                new($"status-{values.Column}-similar", Topic, text, count, choices.All) { HoldsForNextFile = false }
            );
            others.ForEach(value => _statuses[value.Text] = StatusChoices.ToStatus(answer));
        }
    }

    /// <summary>A letter such as "p" is only a guess, unless the header gives it a meaning.</summary>
    private bool IsPlainlyValid(CellValue value) =>
        StatusWords.Suggest(values.Header, value.Text) is RowStatus.Valid
        && (
            StatusWords.ReadValue(value.Text)
            ?? ExportedStatuses.Read(value.Text)
            ?? StatusWords.ReadHeader(values.Header)
        )
            is not null;

    private void AskAbout(CellValue value, string? defaultAnswer)
    {
        var shown = show(value);
        var text =
            shown.Length > 0
                ? Translatable("“{name}” is “{value}”", values.Header, shown)
                : Translatable("“{name}” is empty", values.Header);
        var id = GetValueQuestionId(values.Column, value.Text);
        var suggestion = choices.ToAnswer(StatusWords.Suggest(values.Header, value.Text));
        var answer = Ask(
            new(id, Topic, text, value.Count, choices.All)
            {
                Value = shown,
                Suggestion = suggestion,
                Answer = defaultAnswer,
            }
        );
        _statuses[value.Text] = StatusChoices.ToStatus(answer);
    }

    private string? Ask(ImportQuestion question) => questions.Ask(question with { Column = values.Column });

    private List<CellValue> ListValuesToAsk()
    {
        if (values.ValueCount <= MaxListedValues)
        {
            return [.. values.ListAll()];
        }

        var frequent = values
            .ListAll()
            .Where(value => value.Text.Length == 0 || value.Count * MaxListedValues >= values.RowCount);
        return [.. frequent.Union(values.Refusals).Take(MaxListedValues)];
    }
}
