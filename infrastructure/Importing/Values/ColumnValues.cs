using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>The different values in a column, their kind, and the evidence that they give of a status.</summary>
internal sealed partial class ColumnValues
{
    public const int MaxFewValues = 12;

    private const int MaxCodeLength = 3;

    /// <summary>The number of different values that are searched for known words.</summary>
    private const int MaxSearchedValues = 1_000;

    private readonly int _knownCount;

    public ColumnValues(string header, IReadOnlyList<SheetRow> allRows, int column)
    {
        Column = column;
        Header = header;
        Words = new HeaderWords(header);
        RowCount = allRows.Count;
        All =
        [
            .. allRows
                .GroupBy(row => row[column], StringComparer.Ordinal)
                .Select(rows => new CellValue(rows.Key, rows.Count(), rows.First()))
                .OrderByDescending(value => value.Count),
        ];
        Filled = All.FindAll(value => value.Text.Length > 0);
        Kind = ValueKinds.Decide(header, Filled.Select(value => (value.Text, value.Count)));
        var known = Filled.Take(MaxSearchedValues).Where(value => IsKnown(value.Text)).ToList();
        _knownCount = CountRows(known);
        Refusals = known.FindAll(value => StatusWords.ReadValue(value.Text) > RowStatus.Valid);
    }

    public int Column { get; }

    public string Header { get; }

    public HeaderWords Words { get; }

    public ValueKind Kind { get; }

    public int RowCount { get; }

    public bool IsMostlyFilled => CountRows(Filled) * 2 > RowCount;

    /// <summary>The values, most frequent first. An empty cell is a value too.</summary>
    public List<CellValue> All { get; }

    public List<CellValue> Filled { get; }

    /// <summary>The values that are known to refuse a ticket, such as "cancelled".</summary>
    public List<CellValue> Refusals { get; }

    /// <summary>Whether several cells hold a known status, and at least one of them refuses a ticket.</summary>
    public bool HasSeveralStatuses => _knownCount > 1 && Refusals.Count > 0;

    /// <summary>Whether the known statuses are what the column is for, unlike a few among remarks.</summary>
    public bool ConsistsOfStatuses =>
        HasSeveralStatuses && (_knownCount * 2 > RowCount || (Filled.Count == All.Count && Splits));

    /// <summary>Whether a few words or codes fill most rows.</summary>
    public bool HasFewValues
    {
        get
        {
            var common = All.Take(MaxFewValues).ToList();
            var isRepetitive = All.Count <= MaxFewValues || All[0].Count > 1;
            var labels = CountRows(Filled.Take(MaxFewValues).Where(value => IsLabel(value.Text)));
            return isRepetitive && CountRows(common) * 3 >= RowCount * 2 && labels * 2 >= CountRows(Filled);
        }
    }

    /// <summary>Whether the column divides the rows into a few groups, one of which could be the cancelled.</summary>
    public bool Splits =>
        Kind is ValueKind.Date ? !IsMostlyFilled : HasFewValues && All.Count is > 1 and <= MaxFewValues;

    /// <summary>A text that is the same for a later export, unless the column gains or loses a kind of value.</summary>
    public string Signature =>
        Kind is ValueKind.Date
            ? "dates"
            : string.Join('|', Filled.Select(value => value.Text).Order(StringComparer.Ordinal));

    /// <summary>Returns the words among dates or amounts, such as "pending" or "waived".</summary>
    public IEnumerable<CellValue> ListStrayValues() =>
        Kind switch
        {
            ValueKind.Date => ListOtherThan(CellKinds.IsDate),
            ValueKind.Amount => ListOtherThan(CellKinds.IsAmount),
            _ => [],
        };

    private static int CountRows(IEnumerable<CellValue> values) => values.Sum(value => value.Count);

    private IEnumerable<CellValue> ListOtherThan(Func<string, bool> isOfKind) =>
        Filled.Where(value =>
            !isOfKind(value.Text) && !CellKinds.IsBlank(value.Text) && !StatusWords.IsFree(value.Text)
        );

    /// <summary>An ambiguous word, such as "void", counts where it is the only mark in its column.</summary>
    private bool IsKnown(string text) =>
        Filled.Count == 1 && All.Count == 2 ? StatusWords.ReadValue(text) is not null : StatusWords.IsEvidence(text);

    /// <summary>Returns whether a cell is a word, a flag, or a short number that does not just count rows.</summary>
    private bool IsLabel(string text)
    {
        if (text.Length <= MaxCodeLength && int.TryParse(text, CultureInfo.InvariantCulture, out _))
        {
            return All.Count * 2 <= RowCount || All.Exists(value => value.Text == "0");
        }

        return !text.Any(letter => letter == '@' || char.IsDigit(letter)) || WordRegex().IsMatch(text);
    }

    [GeneratedRegex(@"(^|\s)\p{L}{3,}[,.:;]?(\s|$)", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex WordRegex();
}

/// <summary>A value in a column, with the number of rows that have it.</summary>
internal sealed record CellValue(string Text, int Count, SheetRow FirstRow);
