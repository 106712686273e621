using static Actors.Importing.CellKinds;

namespace Actors.Importing;

/// <summary>Finds the names, addresses and dates that the headers do not give away, by the values below them.</summary>
/// <remarks>It runs with and without a header row, so that confirming the header does not lose the names.</remarks>
internal sealed class ColumnFinder
{
    private const int SampleRows = 50;

    private readonly ImmutableArray<string> _headers;
    private readonly IReadOnlyList<SheetRow> _rows;
    private readonly List<SheetRow> _sample;
    private readonly List<int> _free;
    private readonly Dictionary<int, ColumnValues> _values = [];

    /// <param name="headers">The headers, which are empty if the file has none.</param>
    /// <param name="named">The columns whose whole header is known.</param>
    public ColumnFinder(
        ImmutableArray<string> headers,
        IReadOnlyList<SheetRow> rows,
        ImmutableDictionary<ImportField, int> named
    )
    {
        _headers = headers;
        _rows = rows;
        _sample = [.. rows.Take(SampleRows)];
        var hasOrders = named.Any(pair => pair.Value > 0 && pair.Key is { IsFromShop: true, IsIdentifier: true });
        var contradicted = named.Where(pair => pair.Value > 0 && IsContradicted(pair.Key, pair.Value, hasOrders));
        Recognised = named.SetItems(contradicted.Select(pair => KeyValuePair.Create(pair.Key, 0)));
        _free = [.. Enumerable.Range(1, headers.Length).Except(Recognised.Values)];
    }

    /// <summary>The columns whose known header fits their values. They are never used for another field.</summary>
    public ImmutableDictionary<ImportField, int> Recognised { get; }

    /// <summary>Returns the column of every field, or 0 where there is none.</summary>
    public ImmutableDictionary<ImportField, int> Complete()
    {
        var names = FindNames();
        var holder = FindHolder();
        var period = FindPeriod();
        var email = FindEmail();
        return Recognised.ToImmutableDictionary(
            pair => pair.Key,
            pair =>
                pair.Key.Content switch
                {
                    FieldContent.Name => names.Full,
                    FieldContent.GivenName => names.Given,
                    FieldContent.Surname => names.Surname,
                    FieldContent.Email => email,
                    FieldContent.LastDay when period.End > 0 => period.End,
                    _ when pair.Value > 0 => pair.Value,
                    FieldContent.Holder => holder.Name,
                    FieldContent.HolderGivenName => holder.GivenName,
                    FieldContent.FirstDay => period.Start,
                    _ => 0,
                }
        );
    }

    /// <summary>Returns the holder's column if only its values suggest it, and otherwise 0.</summary>
    public int FindGuessedHolder() =>
        FindHolder().Name is > 0 and var column && !HolderFinder.IsSuggestedByHeader(GetValues(column)) ? column : 0;

    private static bool IsSingleWord(string cell) => IsText(cell) && !cell.Contains(' ', StringComparison.Ordinal);

    /// <summary>Returns whether a header names some last day, but is not among the field's own.</summary>
    private static bool IsGeneralEnd(ImportField field, string header) =>
        LastDayHeaders.Contains(header)
        && !field
            .GetKnownHeaders()
            .Select(ImportTable.NormalizeHeader)
            .Contains(ImportTable.NormalizeHeader(header), StringComparer.Ordinal);

    /// <summary>Returns whether the values show another meaning, as streets under "From" and "To" do.</summary>
    /// <param name="hasOrders">Whether the file has order numbers, beside which "Expires" may be about paying.</param>
    private bool IsContradicted(ImportField field, int column, bool hasOrders) =>
        field switch
        {
            { IsStatus: true } => GetValues(column).Kind is ValueKind.Date or ValueKind.Amount,
            { Content: FieldContent.FirstDay or FieldContent.LastDay } => HoldsOnlyWords(column),
            { IsEnd: true } when IsGeneralEnd(field, _headers[column - 1]) => hasOrders || HoldsOnlyWords(column),
            _ => false,
        };

    private bool HoldsOnlyWords(int column) =>
        Mostly(column, cell => cell.Any(char.IsLetter) && !IsBlank(cell) && !CellFormats.IsEndless(cell))
        && !_sample.Exists(row => IsDate(row[column]));

    private (int Name, int GivenName) FindHolder()
    {
        var hasOrganisation = Recognised.Any(pair => pair.Value > 0 && pair.Key.ReplacesName);
        return Lacks(FieldContent.Holder) && !hasOrganisation ? HolderFinder.Find(_free.Select(GetValues)) : (0, 0);
    }

    private int FindEmail()
    {
        var named = Get(FieldContent.Email);
        var isWanted = Lacks(FieldContent.Email) || (named > 0 && !HasValues(named));
        if (!isWanted || HasValues(Get(FieldContent.OtherEmail)))
        {
            return named;
        }

        // Without any known header, nothing suggests that the addresses are someone else's.
        var mostlyFilled = _free.Count == _headers.Length ? _free.Find(column => Mostly(column, IsEmail)) : 0;
        var addresses = _free.Where(column => EmailFinder.HoldsAddresses(_rows, column));
        var found = mostlyFilled > 0 ? mostlyFilled : EmailFinder.Find(addresses.Select(GetValues));
        return found > 0 ? found : named;
    }

    private (int Start, int End) FindPeriod()
    {
        var end = Get(FieldContent.LastDay);
        var isEndEmpty = end > 0 && !HasValues(end);
        return Lacks(FieldContent.FirstDay) || Lacks(FieldContent.LastDay) || isEndEmpty
            ? PeriodFinder.Find(_rows, _free.Select(GetValues), (Get(FieldContent.FirstDay), isEndEmpty ? 0 : end))
            : (0, 0);
    }

    private bool Lacks(FieldContent content) => Recognised.Any(pair => pair.Key.Content == content && pair.Value == 0);

    /// <summary>A column that is read although it is empty must not end the search for one with values.</summary>
    private bool HasValues(int column) => column > 0 && (_rows.Count == 0 || _rows.Any(row => row[column].Length > 0));

    private ColumnValues GetValues(int column)
    {
        if (!_values.TryGetValue(column, out var values))
        {
            values = new ColumnValues(ColumnText.Truncate(_headers[column - 1]), _rows, column);
            _values.Add(column, values);
        }

        return values;
    }

    private NameLayout FindNames()
    {
        var named = new NameLayout(Get(FieldContent.Name), Get(FieldContent.GivenName), Get(FieldContent.Surname));
        var known = new NameLayout(UnlessEmpty(named.Full), UnlessEmpty(named.Given), UnlessEmpty(named.Surname));
        var needsNames = !Recognised.Any(pair => (pair.Key.IsSecret || pair.Key.ReplacesName) && HasValues(pair.Value));
        return known switch
        {
            (0, 0, 0) when needsNames => FindByValues(),
            (0, 0, 0) => named,

            // "Nom" is the surname beside "Prénom", and "Nombre" is the given name beside "Apellidos".
            (> 0, > 0, 0) when Complements(known.Full, known.Given) => new(0, known.Given, known.Full),
            (> 0, 0, > 0) when Complements(known.Full, known.Surname) => new(0, known.Full, known.Surname),
            (> 0, 0, 0) when Mostly(known.Full, IsSingleWord) => FindLabelledPair(known.Full) ?? known,
            (0, > 0, 0) => FindLabelledPair(known.Given) ?? known,
            (0, 0, > 0) => FindLabelledPair(known.Surname) ?? known with { Given = FindOtherName(known.Surname) },
            _ => known,
        };

        int UnlessEmpty(int column) => HasValues(column) ? column : 0;
    }

    /// <summary>Returns the leftmost names, because a list names the pupil before the parent.</summary>
    private NameLayout FindByValues()
    {
        var texts = _free.FindAll(column => Mostly(column, IsText));
        var varied = texts.FindAll(IsVaried);
        var fullNames = varied.FindAll(column => Mostly(column, IsFullName));

        // Schools and streets look like names too, but repeat more often.
        var mostValues = fullNames.Select(CountValues).DefaultIfEmpty().Max();
        fullNames.RemoveAll(column => CountValues(column) * 5 < mostValues * 4);
        foreach (var column in texts)
        {
            if (FindLabelledPair(column) is { } pair)
            {
                return pair;
            }

            if (fullNames.Contains(column))
            {
                return new(column, 0, 0);
            }

            // Under headers that name no given name, the second column could as well be an allergy.
            if (IsPartOfName(column) && IsPartOfName(column + 1) && _headers[column].Length == 0)
            {
                return new(0, column, column + 1);
            }
        }

        return new(varied.FirstOrDefault(texts.FirstOrDefault()), 0, 0);

        bool IsPartOfName(int column) =>
            varied.Contains(column)
            && Mostly(column, cell => IsSingleWord(cell) && StatusWords.ReadValue(cell) is null);
    }

    /// <summary>Pairs a column with its neighbour, as in "Nom de l’enfant" and "Prénom de l’enfant".</summary>
    private NameLayout? FindLabelledPair(int column)
    {
        int[] neighbours = [column + 1, column - 1];
        return neighbours
            .Where(other => _free.Contains(other) && Mostly(other, IsText))
            .SelectMany(other => (NameLayout[])[new(0, column, other), new(0, other, column)])
            .FirstOrDefault(pair =>
                Mentions(pair.Given, FieldContent.GivenName)
                && IsVaried(pair.Given)
                && CountWords(pair.Given) <= CountWords(pair.Surname) + 1
                && !Mentions(pair.Surname, FieldContent.GivenName)
                && (
                    Mentions(pair.Surname, FieldContent.Surname)
                    || (Mentions(pair.Surname, FieldContent.Name) && Mostly(pair.Surname, IsSingleWord))
                )
            );
    }

    /// <summary>Returns the neighbour of a surname that holds any other name, as "Christian name" does, or 0.</summary>
    private int FindOtherName(int surname) =>
        _free.Find(column =>
            Math.Abs(column - surname) == 1
            && Mentions(column, FieldContent.Name)
            && IsVaried(column)
            && Mostly(column, IsSingleWord)
        );

    /// <summary>Returns whether a column's header contains a known one.</summary>
    private bool Mentions(int column, FieldContent content)
    {
        var header = NameKey.From(_headers[column - 1]);
        return Recognised
            .Keys.Where(field => field.Content == content)
            .SelectMany(field => field.GetKnownHeaders().Select(NameKey.From))
            .Any(key => header.Contains(key, StringComparison.Ordinal));
    }

    /// <summary>Returns whether a column holds the rest of the names, and not the full ones.</summary>
    private bool Complements(int column, int part)
    {
        var filled = _sample.FindAll(row => row[column].Length > 0 && row[part].Length > 0);
        return filled.Count(row =>
                !NameKey.From(row[column]).Contains(NameKey.From(row[part]), StringComparison.Ordinal)
            ) * 2
            > filled.Count;
    }

    /// <summary>Names differ from row to row, unlike the values under "First aid".</summary>
    private bool IsVaried(int column) => CountValues(column) * 2 > _sample.Count;

    private int CountValues(int column) => _sample.DistinctBy(row => row[column]).Count();

    /// <summary>"Parent first name" is too long to be about the same person as "Name".</summary>
    private int CountWords(int column) => _headers[column - 1].Split(' ').Length;

    private int Get(FieldContent content) => Recognised.FirstOrDefault(pair => pair.Key.Content == content).Value;

    private bool Mostly(int column, Func<string, bool> test) =>
        _sample.Count(row => test(row[column])) * 2 > _sample.Count;

    private sealed record NameLayout(int Full, int Given, int Surname);
}
