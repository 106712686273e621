using Actors.Importing;

namespace Actors.Permits;

/// <summary>Decides which kind each row of an import has, and which kinds the import creates.</summary>
internal sealed class ImportedKinds
{
    private const string ForAllRowsId = "kind";
    private const string Create = "create";
    private const string CreateWithoutEnd = "no-end";
    private const string ExistingPrefix = "as-";
    private const string InvalidCode = "invalid_kind";

    private static readonly ImportProblem s_otherKind = new(
        "other_kind",
        Translatable("This number belongs to a permit of another kind, which this row cannot renew.")
    );
    private static readonly ImportProblem s_noEnd = new(
        "no_end",
        Translatable("This permit has no last day, so it is valid until it is withdrawn.")
    );

    private readonly ImmutableArray<PermitKind> _stored;
    private readonly QuestionList _questions;
    private readonly ExportedPermitColumns? _export;

    /// <summary>The ID of the kind that a name stands for, by the name's key.</summary>
    private readonly Dictionary<string, string> _ids = new(StringComparer.Ordinal);

    /// <summary>Why a name cannot become a kind, by its key.</summary>
    private readonly Dictionary<string, ImportProblem> _problems = new(StringComparer.Ordinal);
    private readonly string? _forAllRows;
    private readonly int _column;
    private ImmutableArray<PermitKind> _kinds;

    public ImportedKinds(ImportTable table, ImmutableArray<PermitKind> stored, QuestionList questions)
    {
        _stored = stored;
        _kinds = stored;
        _questions = questions;
        _export = ExportedPermitColumns.Find(table);
        _column = table.Columns.GetValueOrDefault(KindColumn.Field);

        // An export says all that is stored, and a column that the user has set aside must not come back.
        var mayGuess =
            _export is null
            && table.DetectedColumns.GetValueOrDefault(KindColumn.Field, defaultValue: -1) == 0
            && table.Answers.GetValueOrDefault(ForAllRowsId, PermitKinds.NoneId) is PermitKinds.NoneId;
        if (_column == 0 && mayGuess)
        {
            _column = KindColumn.Ask(table, stored, _questions);
        }

        Table = table with { Columns = table.Columns.SetItem(KindColumn.Field, _column) };
        if (_column == 0)
        {
            _forAllRows = AskForAllRows();
        }
        else
        {
            ReadNames();
        }
    }

    /// <summary>The file with the column of the kinds mapped.</summary>
    public ImportTable Table { get; }

    /// <summary>Returns the new kinds that a plan gives to a permit.</summary>
    public IReadOnlyList<PermitKind> ListCreated(PlannedPermit[] plan)
    {
        var used = plan.Where(permit => permit.Row.Outcome is ImportOutcome.New or ImportOutcome.Updated)
            .Select(permit => permit.Entry.Kind);
        return [.. _kinds.Except(_stored).IntersectBy(used, kind => kind.Id, StringComparer.Ordinal)];
    }

    /// <summary>Adds a row's kind to its values, and the last day if it lacks one that a kind can supply.</summary>
    public PermitRequest Complete(PermitRequest values, SheetRow row, PermitMatcher matcher)
    {
        var request = values with { Kind = _forAllRows ?? _ids.GetValueOrDefault(GetKey(row)) };
        if (request is not { Ends: null, Starts: { } starts } || HasEnd(row))
        {
            return request;
        }

        var known = matcher.Find(request.Number, (request with { Ends = starts }).ToEntry());

        // An export leaves the last day empty only for a permit that has none, whatever its kind.
        var isRestored = known is null && _export?.IsExported(row) is true;
        if (isRestored || CellFormats.IsEndless(row[Table.Columns[PermitColumns.Ends]]))
        {
            return request with { Ends = PermitTerm.NoEnd };
        }

        var kind = request.Kind ?? known?.Entry.Kind;
        var storedEnd = known?.Terms.FirstOrDefault(term => term.Starts == starts)?.Ends;
        var staysWithoutEnd = storedEnd == PermitTerm.NoEnd && kind == known?.Entry.Kind;

        // Like any value for which the file has no column, a stored last day stays.
        var keepsEnd = storedEnd is not null && kind is not null && Table.Columns[PermitColumns.Ends] == 0;
        return request with { Ends = staysWithoutEnd || keepsEnd ? storedEnd : _kinds.Find(kind)?.FindEnd(starts) };
    }

    /// <summary>Returns why a row cannot have its kind, or null.</summary>
    /// <param name="known">The stored permit that the row describes, or null.</param>
    public ImportProblem? FindProblem(SheetRow row, PermitEntry entry, KnownPermit? known)
    {
        if (entry.Kind is null || entry.Kind == known?.Entry.Kind)
        {
            return _problems.GetValueOrDefault(GetKey(row));
        }

        if (_kinds.Find(entry.Kind)?.IsOffered() is not true)
        {
            return PermitRefusals.KindNotOffered;
        }

        // A row without a last day has no term to compare yet, and is refused for that.
        var addsTerm = known is { Entry.Kind: not null } && entry.Ends >= entry.Starts && !known.HasSameTerm(entry);
        return addsTerm ? s_otherKind : null;
    }

    /// <summary>Warns if a row's last day is missing or unusually far ahead, unless it is already stored.</summary>
    public ImportProblem? FindEndWarning(PermitEntry entry, PermitTerm? old, DateOnly today)
    {
        if (entry.Ends == PermitTerm.NoEnd)
        {
            return old?.Ends == PermitTerm.NoEnd ? null : s_noEnd;
        }

        var usual = _kinds.Find(entry.Kind)?.FindEnd(entry.Starts);
        return PermitRequestRules.FindEndWarning(entry.Ends, old?.Ends, today, usual) is { } text
            ? new("distant_end", text)
            : null;
    }

    public string? FindName(string? id) => _kinds.FindName(id);

    public ImmutableArray<ImportChange> ListChanges(PermitEntry old, PermitEntry entry) =>
        old.Kind == entry.Kind
            ? []
            : [new(KindColumn.Field.Label, FindName(old.Kind) ?? "", FindName(entry.Kind) ?? "")];

    private string GetKey(SheetRow row) => ImportTable.IsBlank(row[_column]) ? "" : NameKey.From(row[_column]);

    private bool HasEnd(SheetRow row) => !ImportTable.IsBlank(Table.GetCell(row, PermitColumns.Ends));

    private IEnumerable<ImportChoice> ListOffered(string prefix) =>
        _stored.Where(kind => kind.IsOffered()).Select(kind => new ImportChoice(prefix + kind.Id, Verbatim(kind.Name)));

    private string? AskForAllRows()
    {
        ImportChoice[] choices = [new(PermitKinds.NoneId, Translatable("Do not set a kind")), .. ListOffered("")];
        if (choices.Length == 1 && !Table.Answers.ContainsKey(ForAllRowsId))
        {
            return null;
        }

        var text = Translatable("Which kind should all rows get?");
        var question = new ImportQuestion(ForAllRowsId, KindColumn.Field.Label, text, Table.Rows.Count, choices);
        var answer = _questions.Ask(question with { Answer = PermitKinds.NoneId });
        return answer is PermitKinds.NoneId ? null : answer;
    }

    private void ReadNames()
    {
        // An ID is a kind's first name, so a file from before a renaming still finds it.
        var known = _stored
            .Select(kind => (Key: NameKey.From(kind.Name), kind.Id))
            .Concat(_stored.Select(kind => (Key: NameKey.From(kind.Id), kind.Id)))
            .ToLookup(pair => pair.Key, pair => pair.Id, StringComparer.Ordinal);
        var groups = Table
            .Rows.Where(row => _export?.IsFromSource(row) is not true)
            .GroupBy(GetKey, StringComparer.Ordinal)
            .Where(rows => rows.Key.Length > 0);
        foreach (var rows in groups)
        {
            if ((known[rows.Key].FirstOrDefault() ?? AskForUnknown(rows.Key, [.. rows])) is { } id)
            {
                _ids.Add(rows.Key, id);
            }
        }
    }

    /// <summary>Returns the ID of the kind that the user chooses for a name, or null for none.</summary>
    private string? AskForUnknown(string key, List<SheetRow> rows)
    {
        var name = string.Join(' ', rows[0][_column].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

        // A column that was chosen by mistake can have another value in every row.
        if (_kinds.Length >= PermitKinds.MaxCount || _questions.Questions.Count > PermitKinds.MaxCount)
        {
            _problems.Add(key, new(InvalidCode, PermitKinds.TooMany));
            return null;
        }

        var kind = PermitKinds.Create(name, _kinds);
        if (PermitKinds.FindError(kind, _kinds) is { } error)
        {
            _problems.Add(key, new(InvalidCode, error.Text));
            return null;
        }

        ImportChoice[] withoutEnd = rows.TrueForAll(HasEnd)
            ? []
            : [new(CreateWithoutEnd, Translatable("Create this kind, without an end"))];
        var question = new ImportQuestion(
            QuestionList.CreateId(ForAllRowsId, key),
            KindColumn.Field.Label,
            Translatable("You have no kind named “{name}”. Which kind should these rows get?", name),
            rows.Count,
            [
                new(Create, Translatable("Create this kind")),
                .. withoutEnd,
                new(PermitKinds.NoneId, Translatable("Do not set a kind")),
                .. ListOffered(ExistingPrefix),
            ]
        )
        {
            Value = name,
            Suggestion = !rows.TrueForAll(HasEnd) && RunsUntilCancelled() ? CreateWithoutEnd : Create,
            HoldsForNextFile = true,
        };
        var answer = _questions.Ask(question);
        if (answer is Create or CreateWithoutEnd)
        {
            _kinds = _kinds.Add(kind with { HasNoEnd = answer is CreateWithoutEnd });
            return kind.Id;
        }

        return answer is null or PermitKinds.NoneId ? null : answer[ExistingPrefix.Length..];
    }

    /// <summary>
    /// Returns whether the file itself says that a permit without a last day has none: it is an export, or it has a
    /// column for cancellations where others have one for the last day. Anywhere else, the day may have been forgotten.
    /// </summary>
    private bool RunsUntilCancelled()
    {
        var endKeys = PermitColumns.Ends.GetKnownHeaders().Select(NameKey.From).ToHashSet(StringComparer.Ordinal);
        var hasEndColumn =
            Table.Columns[PermitColumns.Ends] > 0
            || Table
                .Headers.Select(NameKey.From)
                .Any(key => endKeys.Contains(key) || key.Contains("EXPIR", StringComparison.Ordinal));
        return _export is not null
            || (!hasEndColumn && Table.Headers.Any(header => StatusWords.ReadHeader(header) is RowStatus.Cancelled));
    }
}
