using Actors.Importing;

namespace Actors.Printing;

/// <summary>Reads the surnames with which members sign in, from a column that may hold their full names.</summary>
internal sealed class SurnameReader
{
    private const int SampleRows = 200;

    /// <summary>Fewer names of several words under a header such as "Surname" are not worth a question.</summary>
    private const int MinDoubtfulSurnames = 3;

    private readonly ImportTable _table;
    private readonly Func<SheetRow, PrintOwner?> _findMember;
    private readonly string _header;

    /// <summary>The number of the column of given names, or 0.</summary>
    private readonly int _givenColumn;
    private readonly NameOrder _order = NameOrder.Whole;

    /// <summary>The order that gives the surnames of most of the stored members, or null.</summary>
    private readonly NameOrder? _storedOrder;

    /// <param name="rows">The rows whose status is valid.</param>
    /// <param name="findMember">Returns the stored member who has one of a row's numbers.</param>
    public SurnameReader(
        ImportTable table,
        IEnumerable<SheetRow> rows,
        QuestionList questions,
        Func<SheetRow, PrintOwner?> findMember
    )
    {
        _table = table;
        _findMember = findMember;
        var column = table.Columns[MemberColumns.Surname];
        _header = table.Headers.ElementAtOrDefault(column - 1) ?? "";
        _givenColumn = Enumerable
            .Range(1, table.Headers.Length)
            .FirstOrDefault(other => other != column && NameHeaders.IsGivenName(table.Headers[other - 1]));

        var named = rows.Where(row => GetCell(row).Length > 0);
        var sample = named.Take(SampleRows).Select(Parse).ToList();
        if (!HasFullNames(sample))
        {
            return;
        }

        var unclear = named.Where(row => Parse(row).Surname is null).ToList();
        _storedOrder = FindStoredOrder(unclear);
        _order = unclear.Count > 0 ? AskForOrder(questions, sample, unclear) : NameOrder.GivenFirst;
    }

    public string Read(SheetRow row)
    {
        if (_order == NameOrder.Whole)
        {
            return MemberRules.Normalize(GetCell(row));
        }

        var name = Parse(row);
        return FindKeptSurname(row, name) ?? MemberRules.Normalize(name.Read(_order));
    }

    /// <summary>Returns whether a stored surname is this row's name, which an earlier import read differently.</summary>
    public bool IsEarlierReading(SheetRow row, string stored)
    {
        var cell = GetCell(row);
        return NameKey.AreSame(stored, cell)
            || (_storedOrder is not null && NameKey.AreSame(stored, Parse(row).Read(_storedOrder)))
            || (
                _givenColumn > 0
                && (
                    NameKey.AreSame(stored, row[_givenColumn] + cell)
                    || NameKey.AreSame(stored, cell + row[_givenColumn])
                )
            );
    }

    /// <summary>Shows each full name beside its surname, and says once that only the surname signs in.</summary>
    public List<ImportRow> Describe(List<ImportRow> rows)
    {
        if (_order == NameOrder.Whole)
        {
            return rows;
        }

        for (var index = 0; index < rows.Count; index++)
        {
            var row = rows[index];
            if (IsShortened(row))
            {
                rows[index] = row with { Details = ImportRow.JoinDetails(GetCell(row.Source), row.Details) };
            }
        }

        var first = rows.FindIndex(row =>
            row.Outcome is ImportOutcome.New or ImportOutcome.Updated && IsShortened(row)
        );
        if (first >= 0)
        {
            var text = Translatable(
                "Members sign in with their last name only, such as {surname} for “{name}”.",
                rows[first].Name,
                GetCell(rows[first].Source)
            );
            rows[first] = rows[first].WarnIfProblem(new("full_names", text) { IsAboutFile = true });
        }

        return rows;

        bool IsShortened(ImportRow row) => !NameKey.AreSame(row.Name, GetCell(row.Source));
    }

    private string GetCell(SheetRow row) => _table.GetCell(row, MemberColumns.Surname);

    private WrittenName Parse(SheetRow row) =>
        WrittenName.Parse(ColumnText.Truncate(GetCell(row)), ColumnText.Truncate(row[_givenColumn]));

    private bool HasFullNames(List<WrittenName> sample)
    {
        var several = sample.FindAll(name => name.HasSeveralParts);
        var clearCount = several.Count(name => name.Surname is not null);
        if (NameHeaders.IsFullName(_header) || clearCount * 2 > sample.Count)
        {
            return true;
        }

        return _givenColumn == 0
            && several.Count * 2 > sample.Count
            && (several.Count >= MinDoubtfulSurnames || !NameHeaders.IsSurname(_header));
    }

    /// <remarks>Whole names do not count, because no one can sign in with a list that was imported like that.</remarks>
    private NameOrder? FindStoredOrder(List<SheetRow> unclear)
    {
        var known = unclear
            .Select(row => (Row: row, Stored: _findMember(row)?.Surname))
            .Where(pair => pair.Stored is not null)
            .Take(SampleRows)
            .Select(pair => (Name: Parse(pair.Row), Stored: pair.Stored!))
            .ToList();
        var best = NameOrder.All.MaxBy(CountFits)!;
        return best != NameOrder.Whole && CountFits(best) * 2 > known.Count ? best : null;

        int CountFits(NameOrder order) => known.Count(pair => NameKey.AreSame(pair.Name.Read(order), pair.Stored));
    }

    private NameOrder AskForOrder(QuestionList questions, List<WrittenName> sample, List<SheetRow> unclear)
    {
        var longName = unclear.Select(Parse).FirstOrDefault(name => name.Parts.Count > 2);
        var example = longName ?? Parse(unclear[0]);
        var isSurnameFirst =
            NameHeaders.IsSurnameFirst(_header)
            || sample.Count(name => name.Order == NameOrder.SurnameFirst)
                > sample.Count(name => name.Order == NameOrder.GivenFirst);
        var likely = isSurnameFirst ? NameOrder.SurnameFirst : NameOrder.GivenFirst;
        var settled = _storedOrder ?? (NameHeaders.IsSurname(_header) ? NameOrder.Whole : null);
        var question = new ImportQuestion(
            "names",
            Translatable("Layout of the file"),
            Translatable("Members sign in with their last name. Which is it in “{name}”?", example.Text),
            unclear.Count,
            [.. NameOrder.All.Select(ToChoice)]
        )
        {
            Answer = settled?.Answer,
            Suggestion = (settled ?? likely).Answer,
            HoldsForNextFile = true,
        };
        var answer = questions.Ask(question);
        return NameOrder.All.First(order => order.Answer == answer);

        ImportChoice ToChoice(NameOrder order) =>
            new(
                order.Answer,
                Translatable("{order}: {surname}", order.Label, MemberRules.Normalize(example.Read(order)))
            );
    }

    /// <summary>Returns the stored surname if staff have chosen other parts of a name that leaves the choice open.</summary>
    /// <remarks>The given name alone does not count: the former holder of the number may have had it as surname.</remarks>
    private string? FindKeptSurname(SheetRow row, WrittenName name)
    {
        if (name.Surname is not null || name.Parts.Count < 3 || _findMember(row)?.Surname is not { } stored)
        {
            return null;
        }

        var givenName = _order.IsSurnameFirst ? name.Parts[^1] : name.Parts[0];
        var isKept =
            Likeness.HasAllWords(name.Text, stored)
            && !NameKey.AreSame(stored, givenName)
            && !IsEarlierReading(row, stored);
        return isKept ? stored : null;
    }
}
