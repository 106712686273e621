namespace Actors.Importing;

/// <summary>Decides which columns to ask about as a status. A question needs evidence.</summary>
/// <remarks>
/// The evidence is the column's header, or several known statuses in it. Having few values is none, and neither is one
/// odd value. Only a shop's export must be expected to hide cancelled orders behind words that no list knows, so it
/// gets one more question, for all its doubtful columns together. Dates, amounts, names and addresses are never
/// statuses, and <see cref="ImpliedStatuses"/> covers what their presence can mean.
/// </remarks>
internal sealed class StatusScreening
{
    /// <summary>Bounds the number of questions. Further columns join the shared question.</summary>
    private const int MaxStatusColumns = 40;
    private const int MaxExamples = 3;

    /// <summary>Dates that only some orders have, for reasons other than their validity.</summary>
    private static readonly string[] s_routineDateStems = StatusWords.ToKeys(
        "check, scan, scanned, arriv, print, sent, creat, modif, updat, birth, born, dob, naissance, compost, "
            + "mise à jour, geburt, einlass, erstell, geändert"
    );

    private readonly QuestionList _questions;
    private readonly StatusChoices _choices;
    private readonly Func<SheetRow, string, string> _show;
    private readonly List<StatusColumn> _columns = [];
    private readonly List<ColumnValues> _unasked = [];
    private readonly ImpliedStatuses _implied;

    /// <param name="show">Returns the text that may be shown for a cell of a row.</param>
    public StatusScreening(
        ImportTable table,
        QuestionList questions,
        StatusChoices choices,
        Func<SheetRow, string, string> show
    )
    {
        _questions = questions;
        _choices = choices;
        _show = show;
        var isShopExport = ShopExports.IsOne(table);
        var candidates = ReadCandidates(table).ToList();
        var nonStatuses = candidates.FindAll(values => values.Kind is not ValueKind.Text && !IsChosen(table, values));
        _implied = new ImpliedStatuses(table, nonStatuses, isShopExport);
        var others = new List<ColumnValues>();
        var doubtful = new List<ColumnValues>();
        foreach (var values in candidates)
        {
            var isStatus = IsStatus(table, values, isShopExport);
            if (isStatus && _columns.Count < MaxStatusColumns)
            {
                if (!Add(values).AskAboutAllValues())
                {
                    _unasked.Add(values);
                }

                continue;
            }

            others.Add(values);
            if (isStatus || (isShopExport && IsDoubtful(table, values)))
            {
                doubtful.Add(values);
            }
        }

        var chosen = AskWhichAreStatuses(doubtful);
        foreach (var values in others.Except(chosen))
        {
            var asked = ListValuesToAsk(table, values, isShopExport);
            if (asked.Count > 0 && _columns.Count < MaxStatusColumns)
            {
                Add(values).AskAboutSome(asked);
            }
            else
            {
                _unasked.Add(values);
            }
        }

        _implied.Ask(questions, choices, GetStatedStatus);
    }

    public bool HasColumns => _columns.Count > 0;

    public RowStatus GetStatus(SheetRow row) =>
        (RowStatus)Math.Max((int)GetStatedStatus(row), (int)_implied.GetStatus(row));

    /// <summary>Returns a warning if a row has a value such as "cancelled" that no question covers.</summary>
    public ImportProblem? FindWarning(SheetRow row)
    {
        foreach (var values in _unasked.Where(values => values.Refusals.Count > 0))
        {
            if (values.Refusals.Find(value => value.Text == row[values.Column]) is { } refusal)
            {
                return new(
                    "status_ignored",
                    Translatable(
                        "“{name}” says “{value}”, but the row is imported unless you leave it out.",
                        values.Header,
                        Show(refusal)
                    )
                );
            }
        }

        return _implied.FindWarning(row);
    }

    /// <summary>Returns the columns that have values, and are not stored as a field.</summary>
    private static IEnumerable<ColumnValues> ReadCandidates(ImportTable table) =>
        Enumerable
            .Range(1, table.Headers.Length)
            .Except(table.Columns.Where(pair => !pair.Key.IsStatus).Select(pair => pair.Value))
            .Select(column => new ColumnValues(table.Headers[column - 1], table.Rows, column))
            .Where(values => values.FilledValueCount > 0);

    private static bool IsChosen(ImportTable table, ColumnValues values) =>
        table.Columns.ContainsValue(values.Column)
        || table.Answers.ContainsKey(StatusColumn.GetQuestionId(values.Column));

    private static bool IsStatus(ImportTable table, ColumnValues values, bool isShopExport)
    {
        // In a shop's export, "Order paid" is about the ticket. In a club's list, "Subs paid" is not.
        var confirmsRows = isShopExport
            ? StatusWords.ReadHeader(values.Header) is not null && !ShopExports.IsStandardHeader(values.Header)
            : StatusWords.IsEvidence(values.Header);
        var hasEvidence = confirmsRows || StatusWords.IsStatusHeader(values.Header) || values.ConsistsOfStatuses;
        return IsChosen(table, values) || (values.Kind is ValueKind.Text && hasEvidence);
    }

    /// <summary>Returns the values that an answer for an earlier file refuses, such as 0.00 under "Paid".</summary>
    private static IEnumerable<CellValue> ListRefusedByAnswers(ImportTable table, ColumnValues values)
    {
        var refusals = table
            .Answers.Where(answer => answer.Key.StartsWith($"status-{values.Column}-", StringComparison.Ordinal))
            .Where(answer => answer.Value is StatusChoices.OnHold or StatusChoices.Invalid)
            .Select(answer => answer.Key)
            .ToHashSet(StringComparer.Ordinal);
        return refusals.Count == 0
            ? []
            : values
                .ListAll()
                .Where(value => refusals.Contains(StatusColumn.GetValueQuestionId(values.Column, value.Text)));
    }

    /// <summary>Returns whether a column of a shop's export could mark cancellations in an unknown language.</summary>
    private bool IsDoubtful(ImportTable table, ColumnValues values)
    {
        var isRecognised =
            ShopExports.IsStandardHeader(values.Header)
            || table.RecognisedColumns.Any(pair => pair.Value == values.Column && !pair.Key.IsStatus);
        return values.Kind switch
        {
            _ when isRecognised => false,
            ValueKind.Text => values.HasFewValues,
            ValueKind.Date => values.HasCell(CellKinds.IsBlank)
                && !_implied.Covers(values)
                && !values.Words.Mentions(s_routineDateStems),
            _ => false,
        };
    }

    /// <summary>Returns the cells that need an answer in a column that is no status.</summary>
    private List<CellValue> ListValuesToAsk(ImportTable table, ColumnValues values, bool isShopExport)
    {
        var refusals = isShopExport || values.HasSeveralStatuses ? values.Refusals : [];
        if (values.Kind is ValueKind.Text)
        {
            return refusals;
        }

        var isAboutValidity = _implied.Covers(values) || StatusWords.MentionsStatus(values.Header);
        var strays = isAboutValidity ? values.Refusals.Union(values.ListStrayValues()) : [];
        return [.. refusals.Union(strays).Union(ListRefusedByAnswers(table, values))];
    }

    private RowStatus GetStatedStatus(SheetRow row) =>
        _columns.Count == 0 ? RowStatus.Valid : _columns.Max(column => column.GetStatus(row));

    /// <summary>Asks one question for all columns. After a column is chosen, the user may choose another.</summary>
    private List<ColumnValues> AskWhichAreStatuses(List<ColumnValues> doubtful)
    {
        var chosen = new List<ColumnValues>();
        while (doubtful.Except(chosen).ToList() is [_, ..] remaining)
        {
            var question = CreateSharedQuestion(remaining);
            var answer = _questions.Ask(question with { Answer = chosen.Count > 0 ? StatusChoices.NotAStatus : null });
            if (remaining.Find(values => $"{values.Column}" == answer) is not { } status)
            {
                break;
            }

            chosen.Add(status);
            Add(status).AskAboutAllValues();
        }

        return chosen;
    }

    private ImportQuestion CreateSharedQuestion(List<ColumnValues> columns)
    {
        // A new value may be the first cancellation. It changes the ID, so that an earlier answer does not cover it.
        var shape = string.Join(',', columns.Select(values => $"{values.Column}:{values.Signature}"));
        var text = Translatable(
            "Does one of these columns mark orders as cancelled, unpaid or waiting? {columns}",
            string.Join(" · ", columns.Take(MaxStatusColumns).Select(Describe))
        );
        ImportChoice[] answers =
        [
            new(StatusChoices.NotAStatus, Translatable("No, none of them")),
            .. columns.Select(values => new ImportChoice(
                $"{values.Column}",
                Translatable("Yes, “{name}”", values.Header)
            )),
        ];
        var mayRefuse = columns.Exists(values => values.Splits || StatusWords.IsNo(values.CommonFilled[0].Text));
        var topic = Translatable("Columns that were not recognised");
        return new(QuestionList.CreateId("columns", shape), topic, text, columns[0].RowCount, answers)
        {
            Suggestion = mayRefuse ? null : StatusChoices.NotAStatus,
            HoldsForNextFile = true,
        };
    }

    private string Describe(ColumnValues values)
    {
        var examples = string.Join(", ", values.CommonFilled.Take(MaxExamples).Select(Show));
        return values.FilledValueCount > MaxExamples
            ? $"{values.Header} ({examples}, …)"
            : $"{values.Header} ({examples})";
    }

    private StatusColumn Add(ColumnValues values)
    {
        var column = new StatusColumn(values, _questions, _choices, Show);
        _columns.Add(column);
        return column;
    }

    private string Show(CellValue value) => ColumnText.Truncate(_show(value.FirstRow, value.Text));
}
