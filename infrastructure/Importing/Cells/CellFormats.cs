namespace Actors.Importing;

/// <summary>
/// Undoes a spreadsheet's formatting, such as 204511.0 for 204511 or 46541 for a date. It decides for a whole column,
/// and asks the user when the cells are ambiguous. Every import begins with it.
/// </summary>
/// <param name="listStored">Returns the identifiers that stored records have for a field.</param>
public sealed class CellFormats(
    ImportTable table,
    QuestionList questions,
    Func<ImportField, IEnumerable<string>> listStored
)
{
    private const string AsDate = "date";
    private const string Refuse = "refuse";
    private const string Plain = "plain";
    private const string Keep = "keep";

    private static readonly string[] s_endlessWords = StatusWords.ToKeys(
        "never, unlimited, indefinite, permanent, lifetime, no expiry, jamais, illimité, illimitée, aucune, nie, "
            + "unbefristet, unbegrenzt, nunca, indefinido, indefinida, бессрочно, бессрочный, غير محدد"
    );

    /// <summary>Returns the text that may be shown for a cell of a row, which must not be a secret.</summary>
    public Func<SheetRow, string, string> Show { get; init; } = (_, text) => text;

    /// <summary>
    /// Whether the import itself finds and repairs an identifier that is stored with a format. Otherwise, a row gets
    /// that spelling, so that it finds its record.
    /// </summary>
    public bool RepairsStored { get; init; }

    /// <summary>Returns whether a last day is a word such as "never".</summary>
    public static bool IsEndless(string cell) => s_endlessWords.Contains(NameKey.From(cell));

    /// <summary>Returns the table whose <see cref="ImportTable.GetCell"/> gives cells without a format.</summary>
    public ImportTable Resolve()
    {
        var respellings = new Dictionary<ImportField, Dictionary<string, string>>();
        var columns = table.Columns.Where(pair => pair.Value > 0 && pair.Value != table.SecretColumn);
        foreach (var (field, column) in columns.OrderBy(pair => pair.Value))
        {
            var cells = field switch
            {
                { IsDate: true } => ResolveDates(field, column),
                { IsCount: true } => ResolveCounts(column),
                { IsIdentifier: true } => ResolveIdentifiers(field, column),
                _ => [],
            };
            if (cells.Count > 0)
            {
                respellings.Add(field, cells);
            }
        }

        return table with
        {
            Respellings = respellings,
        };
    }

    private static string FormatSerial(DateTime time) =>
        time.ToString(time == time.Date ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    private static Dictionary<string, string> KeepChanged(IEnumerable<string> cells, Func<string, string> respell) =>
        cells
            .Select(cell => KeyValuePair.Create(cell, respell(cell)))
            .Where(pair => pair.Key != pair.Value)
            .ToDictionary(StringComparer.Ordinal);

    private Dictionary<string, string> ResolveDates(ImportField field, int column)
    {
        var cells = ListCells(column);
        var serials = cells.FindAll(cell => WrittenDates.ReadSerial(cell) is not null);
        var readsSerials = serials.Count > 0 && AskAboutSerials(column, serials) is AsDate;
        return KeepChanged(cells, Respell);

        string Respell(string cell)
        {
            if (CellKinds.IsBlank(cell) || (field.IsEnd && IsEndless(cell)))
            {
                return "";
            }

            return readsSerials && WrittenDates.ReadSerial(cell) is { } time
                ? FormatSerial(time)
                : FormattedNumbers.Unformat(cell);
        }
    }

    /// <summary>1.000 is a thousand in a column that has a number without decimals.</summary>
    private Dictionary<string, string> ResolveCounts(int column)
    {
        var cells = ListCells(column);
        var lacksDecimals = cells.Exists(cell => cell.All(char.IsAsciiDigit));
        return lacksDecimals
            ? KeepChanged(cells.Where(FormattedNumbers.MayHaveDecimals), FormattedNumbers.Unformat)
            : [];
    }

    private Dictionary<string, string> ResolveIdentifiers(ImportField field, int column)
    {
        var cells = ListCells(column);
        var numbers = new NumberColumn(cells);
        var stored = listStored(field).ToHashSet(StringComparer.Ordinal);
        var formatted = new HashSet<string>(numbers.IsFormatted ? numbers.Formatted : [], StringComparer.Ordinal);
        if (numbers.IsFormatted && numbers.ListDoubtful() is [_, ..] doubtful && KeepsMarks(column, doubtful, stored))
        {
            formatted.ExceptWith(doubtful);
        }

        var storedSpellings = RepairsStored ? [] : FormattedNumbers.FindFormatted(stored);
        return KeepChanged(cells, Respell);

        string Respell(string cell)
        {
            if (!RepairsStored && stored.Contains(cell))
            {
                return cell;
            }

            var plain = formatted.Contains(cell) ? FormattedNumbers.Unformat(cell) : FormattedNumbers.Unwrap(cell);
            return stored.Contains(plain) ? plain : storedSpellings.GetValueOrDefault(plain, plain);
        }
    }

    private string? AskAboutSerials(int column, List<string> serials)
    {
        var example = ShowExample(column, serials[0], FormatSerial(WrittenDates.ReadSerial(serials[0])!.Value));
        var text = Translatable(
            "A spreadsheet seems to have saved dates as numbers of days. Does {value} mean {meaning}?",
            example.Cell,
            example.Meaning
        );
        ImportChoice[] choices =
        [
            new(AsDate, Translatable("Yes, read these numbers as dates")),
            new(Refuse, Translatable("No, refuse these rows")),
        ];
        return Ask(CreateQuestion("serial", column, text, serials, choices) with { Suggestion = AsDate });
    }

    /// <summary>The stored records show how the office writes its numbers. Without any, the user must say it.</summary>
    private bool KeepsMarks(int column, List<string> doubtful, HashSet<string> stored)
    {
        var isStoredAsWritten = doubtful.Exists(stored.Contains);
        if (!isStoredAsWritten && doubtful.Exists(cell => stored.Contains(FormattedNumbers.Unformat(cell))))
        {
            return false;
        }

        var example = ShowExample(column, doubtful[0], FormattedNumbers.Unformat(doubtful[0]));
        var text = Translatable(
            "A spreadsheet may have formatted these numbers. Does {value} mean {meaning}?",
            example.Cell,
            example.Meaning
        );
        ImportChoice[] choices =
        [
            new(Plain, Translatable("Yes, remove the formatting")),
            new(Keep, Translatable("No, keep them as they are written")),
        ];
        var question = CreateQuestion("digits", column, text, doubtful, choices);
        var answer = Ask(isStoredAsWritten ? question with { Answer = Keep } : question with { Suggestion = Plain });
        return answer is not Plain;
    }

    /// <summary>Two fields can be read from one column, which must get its question only once.</summary>
    private string? Ask(ImportQuestion question) =>
        questions.Questions.FirstOrDefault(asked => asked.Id == question.Id) is { } earlier
            ? earlier.Answer ?? earlier.Suggestion
            : questions.Ask(question);

    private ImportQuestion CreateQuestion(
        string prefix,
        int column,
        LocalizableText text,
        List<string> cells,
        ImportChoice[] choices
    )
    {
        var affected = cells.ToHashSet(StringComparer.Ordinal);
        var topic = Translatable(
            "Column {letter}, “{name}”",
            ImportTable.GetColumnName(column),
            table.Headers[column - 1]
        );
        var count = table.Rows.Count(row => affected.Contains(row[column]));
        return new($"{prefix}-{column}", topic, text, count, choices) { Column = column };
    }

    /// <summary>The meaning of a secret is secret too, and the other way round.</summary>
    private (string Cell, string Meaning) ShowExample(int column, string cell, string meaning)
    {
        var row = table.Rows.First(candidate => candidate[column] == cell);
        var isShown = Show(row, cell) == cell && Show(row, meaning) == meaning;
        return isShown ? (ColumnText.Truncate(cell), ColumnText.Truncate(meaning)) : ("••••", "••••");
    }

    private List<string> ListCells(int column) =>
        [.. table.Rows.Select(row => row[column]).Where(cell => cell.Length > 0).Distinct(StringComparer.Ordinal)];
}
