using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>The data rows of a sheet and the settings for importing them. Columns are numbered from 1.</summary>
/// <param name="HeaderLine">The number of the header row, or 0 if there is none.</param>
/// <param name="Columns">The column from which each field is read, or 0 if the field is not imported.</param>
public sealed partial record ImportTable(
    string Sheet,
    int HeaderLine,
    ImmutableArray<string> Headers,
    IReadOnlyList<SheetRow> Rows,
    ImmutableDictionary<ImportField, int> Columns
)
{
    private const int MinPartlyShownSecretLength = 12;
    private const int ShownSecretCharacters = 3;

    /// <summary>The keys are weak, because the fields that users name are created for each import.</summary>
    private static readonly ConditionalWeakTable<ImportField, string[]> s_normalizedHeaders = [];

    public static ImportProblem NumberRounded { get; } =
        new("number_rounded", Translatable("A spreadsheet has rounded the number. Import the original file."));

    /// <summary>
    /// The numbers of the extra columns to store as metadata. Each column's header becomes the metadata key.
    /// </summary>
    public ImmutableSortedSet<int> MetadataColumns { get; init; } = [];

    /// <summary>The <see cref="Columns"/> before the user changed any.</summary>
    public ImmutableDictionary<ImportField, int> DetectedColumns { get; } = Columns;

    /// <summary>The columns that their headers name, without those that only the values suggest.</summary>
    public ImmutableDictionary<ImportField, int> RecognisedColumns { get; private init; } = Columns;

    /// <summary>The column that is proposed as the holder although no header suggests it, or 0.</summary>
    public int GuessedHolderColumn { get; init; }

    /// <summary>The rows that the user leaves out, or null.</summary>
    public RowFilter? LeftOut { get; init; }

    public DateOrder Dates { get; init; }

    /// <summary>The user's answers, by <see cref="ImportQuestion.Id"/>.</summary>
    public ImmutableDictionary<string, string> Answers { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Whether a suggestion counts as the answer to a question that the user has not answered.</summary>
    public bool AcceptsSuggestions { get; init; }

    /// <summary>The names of the file's sheets, if it has several and the user has not chosen one.</summary>
    public ImmutableArray<string> UnchosenSheets { get; init; } = [];

    /// <summary>Whether this sheet has more known columns than any other.</summary>
    public bool IsClearlyBestSheet { get; init; }

    /// <summary>The row that may or may not be the header, or null if that is clear or the user has decided.</summary>
    public SheetRow? PossibleHeader { get; init; }

    /// <summary>The number of rows above the header that are not empty. They are not imported.</summary>
    public int TitleRowCount { get; init; }

    /// <summary>The name of the file's character set if it had to be guessed, or null.</summary>
    public string? GuessedCharset { get; private init; }

    /// <summary>Whether the rows were exported from here. They are then not screened as a shop's.</summary>
    public bool IsOwnExport { get; init; }

    /// <summary>Whether to revoke the certificates of cancelled tickets instead of blocking them.</summary>
    public bool RevokeCancelled { get; init; }

    /// <summary>Whether readers may check guessable barcodes offline, or null to keep the campaign's setting.</summary>
    public bool? OfflineGuessableBarcodes { get; init; }

    /// <summary>The column of the field that is a secret, or 0 if there is none.</summary>
    public int SecretColumn => Columns.FirstOrDefault(column => column.Key.IsSecret).Value;

    /// <summary>What <see cref="CellFormats"/> reads in place of a cell, by field and cell.</summary>
    internal Dictionary<ImportField, Dictionary<string, string>> Respellings { get; init; } = [];

    private int KnownHeaderCount => RecognisedColumns.Values.Count(column => column > 0);

    private int MappedCount => Columns.Values.Count(column => column > 0);

    /// <summary>
    /// A date from the file that ends with the year, such as 03/04/2026, or null if there is none or if the file shows
    /// the order. To read such dates, <see cref="Dates"/> must say whether the day or the month comes first.
    /// </summary>
    public string? AmbiguousDateExample =>
        WithDetectedDateOrder().Dates == Dates ? DatesThatNeedOrder.FirstOrDefault() : null;

    private IEnumerable<string> DatesThatNeedOrder =>
        Columns
            .Where(column => column.Key.IsDate && column.Value > 0)
            .SelectMany(column => Rows.Select(row => row[column.Value]))
            .Distinct(StringComparer.Ordinal)
            .Select(FormattedNumbers.Unwrap)
            .Where(WrittenDates.NeedsOrder);

    /// <summary>Takes an unknown order from dates such as 30/06/2027, unless they contradict each other.</summary>
    public ImportTable WithDetectedDateOrder()
    {
        if (Dates is not DateOrder.Unknown)
        {
            return this;
        }

        var dates = DatesThatNeedOrder.ToList();
        return (FitsAll(DateOrder.DayFirst), FitsAll(DateOrder.MonthFirst)) switch
        {
            (true, false) => this with { Dates = DateOrder.DayFirst },
            (false, true) => this with { Dates = DateOrder.MonthFirst },
            _ => this,
        };

        bool FitsAll(DateOrder order) =>
            dates.TrueForAll(date => WrittenDates.Read(date, order, WrittenDates.EndOfCentury).Day is not null);
    }

    /// <summary>
    /// Creates a table from one sheet of a file. By default, it chooses the sheet and header row that contain the most
    /// known column names.
    /// </summary>
    /// <param name="sheet">The name of one of the sheets, or null.</param>
    public static ImportTable FromBestSheet(
        Sheet[] sheets,
        IReadOnlyList<ImportField> fields,
        string? sheet = null,
        int? headerLine = null
    )
    {
        var tables = sheets
            .Where(candidate => sheet is null || candidate.Name == sheet)
            .Select(candidate => Create(candidate, fields, headerLine))
            .OrderByDescending(table => (table.KnownHeaderCount, table.MappedCount))
            .ToList();
        if (sheet is not null || tables.Count == 1)
        {
            return tables[0];
        }

        return tables[0] with
        {
            UnchosenSheets = [.. sheets.Select(candidate => candidate.Name)],
            IsClearlyBestSheet = tables[0].KnownHeaderCount > tables[1].KnownHeaderCount,
        };
    }

    /// <summary>Returns a column's spreadsheet name: A, B, …, Z, AA and so on.</summary>
    public static string GetColumnName(int column) => SpreadCheetah.SpreadsheetUtility.GetColumnName(column);

    /// <summary>Hides a secret, except for the last characters of a long one.</summary>
    public static string Mask(string secret) =>
        secret.Length switch
        {
            0 => "",
            < MinPartlyShownSecretLength => "••••",
            _ => $"••••{secret[^ShownSecretCharacters..]}",
        };

    /// <summary>Returns whether a cell holds a number such as 1.2E+15, which a spreadsheet has rounded.</summary>
    public static bool IsRounded(string cell) =>
        cell is [>= '0' and <= '9', ..] && ScientificNotationRegex().IsMatch(cell);

    /// <summary>Returns whether a cell is empty, or holds what databases export for a missing value.</summary>
    public static bool IsBlank(string cell) => CellKinds.IsBlank(cell);

    /// <summary>Returns a cell without the format that <see cref="CellFormats"/> found. A secret stays exact.</summary>
    public string GetCell(SheetRow row, ImportField field)
    {
        if (field.IsSecret)
        {
            return row.GetExactText(Columns[field]);
        }

        var cell = row[Columns[field]];
        return Respellings.TryGetValue(field, out var cells) ? cells.GetValueOrDefault(cell, cell) : cell;
    }

    /// <summary>Reads a date in the order that <see cref="Dates"/> gives.</summary>
    /// <param name="latest">The latest day that a year of two digits can mean.</param>
    public WrittenDate ReadDate(SheetRow row, ImportField field, DateOnly latest) =>
        WrittenDates.Read(GetCell(row, field), Dates, latest);

    /// <summary>
    /// Checks a row for oversized or extra cells and rounded numbers. Returns the error, or null if the row is valid.
    /// </summary>
    /// <param name="idFields">
    /// The fields that hold IDs. A value such as 1.2E+15 is rejected, because a spreadsheet has rounded it.
    /// </param>
    public ImportProblem? Validate(SheetRow row, params ImportField[] idFields)
    {
        if (row.HasOversizedCell)
        {
            return new("too_long", Translatable("A value is longer than {max} characters.", SheetLimits.MaxCellLength));
        }

        if (row.CellCount > Headers.Length && row.Cells.Skip(Headers.Length).Any(cell => cell.Length > 0))
        {
            return new(
                "too_many_cells",
                Translatable(
                    "The row has more cells than columns. Put quotation marks around text with a comma or semicolon."
                )
            );
        }

        if (idFields.Any(field => IsRounded(GetCell(row, field))))
        {
            return NumberRounded;
        }

        return null;
    }

    private static ImportTable Create(Sheet sheet, IReadOnlyList<ImportField> fields, int? chosenLine)
    {
        if (fields.Any(field => field.Content is FieldContent.Name))
        {
            sheet = NameList.Rejoin(sheet, row => CountKnownHeaders(row, fields) > 0);
        }

        var headerLine = chosenLine ?? 0;
        SheetRow? possibleHeader = null;
        if (chosenLine is null)
        {
            (headerLine, possibleHeader) = HeaderFinder.Find(sheet, row => CountKnownHeaders(row, fields));
        }

        var rows = sheet.Rows.Where(row => row.Line > headerLine).ToList();
        var names = sheet.Rows.FirstOrDefault(row => row.Line == headerLine)?.Cells
            ?? [.. Enumerable.Repeat("", sheet.Rows.Max(row => row.CellCount))];
        // Ticket shops export unused columns. Do not map a field to a column that has no values.
        var filled = names
            .Select((name, index) => rows.Count == 0 || rows.Exists(row => row[index + 1].Length > 0) ? name : "")
            .ToList();
        var named = QualifiedHeaders.Complete(MapFieldsToColumns(filled, fields), filled);
        var emptied = MapFieldsToColumns(names, [.. fields.Where(field => field.CanBeEmptied && named[field] == 0)]);
        var finder = new ColumnFinder(
            names,
            rows,
            named.SetItems(emptied.Where(pair => !named.ContainsValue(pair.Value)))
        );

        return new ImportTable(
            sheet.Name,
            headerLine,
            [.. names.Select((name, index) => name.Length > 0 ? ColumnText.Truncate(name) : GetColumnName(index + 1))],
            rows,
            finder.Complete()
        )
        {
            RecognisedColumns = finder.Recognised,
            GuessedHolderColumn = finder.FindGuessedHolder(),
            PossibleHeader = possibleHeader,
            GuessedCharset = sheet.IsCharsetGuessed ? sheet.Charset : null,
            TitleRowCount = sheet.Rows.Count(row => row.Line < headerLine),
        };
    }

    private static int CountKnownHeaders(SheetRow row, IReadOnlyList<ImportField> fields) =>
        MapFieldsToColumns(row.Cells, fields).Values.Count(column => column > 0);

    private static ImmutableDictionary<ImportField, int> MapFieldsToColumns(
        IEnumerable<string> names,
        IReadOnlyList<ImportField> fields
    )
    {
        var headers = names.Select(name => ColumnText.Truncate(name)).ToList();
        var keys = headers.ConvertAll(NormalizeHeader);
        var taken = new HashSet<int> { 0 };
        return fields.ToImmutableDictionary(
            field => field,
            field =>
                s_normalizedHeaders
                    .GetOrAdd(field, static known => ListHeaderKeys(known))
                    .Select(key => keys.IndexOf(key) + 1)
                    .Concat(field.HeaderRules.Select(rule => headers.FindIndex(rule) + 1))
                    .FirstOrDefault(column => field.SharesColumn ? column > 0 : taken.Add(column))
        );
    }

    /// <summary>Includes the headers without spaces, because "datedenaissance" cannot lose its article.</summary>
    private static string[] ListHeaderKeys(ImportField field) =>
        [
            .. field
                .GetKnownHeaders()
                .SelectMany(header => (string[])[header, header.Replace(" ", "", StringComparison.Ordinal)])
                .Select(NormalizeHeader)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>Puts spaces between the words of "ticket_number" and "TicketNumber".</summary>
    internal static string SeparateWords(string header) => HiddenSpaceRegex().Replace(header, "${before} ${after}");

    /// <summary>
    /// Normalizes a header, so that "N° de billet" matches "Numéro billet", "Ticket #" matches "Ticket number", and
    /// "Adresse de courriel" matches "E-mail".
    /// </summary>
    internal static string NormalizeHeader(string name)
    {
        var withNumberWord = NumberSynonymsRegex().Replace(SeparateWords(ColumnText.Truncate(name)), " no ");
        var withoutArticles = FrenchArticlesRegex().Replace(withNumberWord, "");
        if (string.IsNullOrWhiteSpace(withoutArticles))
        {
            // "Du" alone is the start of a period, and must not match a column without a name.
            return NameKey.From(name);
        }

        // Only the accent tells this abbreviation from the name Mel.
        var spelledOut = withoutArticles.Replace("mél", "mail", StringComparison.OrdinalIgnoreCase);
        return EmailSynonymsRegex().Replace(NameKey.From(spelledOut), "EMAIL");
    }

    [GeneratedRegex(
        "(ADRESSE)?(E?MAIL|COURRIEL|ELECTRONIQUE)(ADDRESS)?|ADRESSEMEL",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex EmailSynonymsRegex();

    [GeneratedRegex(
        @"#|\bn[°º]|number|num[ée]ro",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
    )]
    private static partial Regex NumberSynonymsRegex();

    [GeneratedRegex(
        @"\b(de|du|la|d|l)\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
    )]
    private static partial Regex FrenchArticlesRegex();

    [GeneratedRegex(@"(?<before>\p{Ll})(?<after>\p{Lu})|_", RegexOptions.NonBacktracking)]
    private static partial Regex HiddenSpaceRegex();

    [GeneratedRegex(@"^\d(\d*[Ee]\+|[.,]\d*[Ee]\+?)\d+$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex ScientificNotationRegex();
}
