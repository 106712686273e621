using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>The different values in a column, their kind, and the evidence that they give of a status.</summary>
/// <remarks>It keeps only the most frequent values, because a file can have millions of different ones.</remarks>
internal sealed partial class ColumnValues
{
    public const int MaxFewValues = 12;

    private const int MaxCodeLength = 3;

    /// <summary>The number of different values that are searched for known words.</summary>
    private const int MaxSearchedValues = 1_000;

    private readonly IReadOnlyList<SheetRow> _rows;
    private readonly List<CellValue> _common;
    private readonly int _knownCount;

    public ColumnValues(string header, IReadOnlyList<SheetRow> allRows, int column)
    {
        _rows = allRows;
        Column = column;
        Header = header;
        Words = new HeaderWords(header);
        var counts = CountValues();
        var filled = counts.FindAll(pair => !pair.Key.GetUtf8(column).IsEmpty);
        ValueCount = counts.Count;
        FilledValueCount = filled.Count;
        FilledRowCount = filled.Sum(pair => pair.Value);
        _common = [.. counts.Take(MaxFewValues).Select(ToValue)];
        var searched = filled.Take(MaxSearchedValues).Select(ToValue).ToList();
        CommonFilled = [.. searched.Take(MaxFewValues)];
        Kind = ValueKinds.Decide(header, searched.Select(value => (value.Text, value.Count)));
        var known = searched.FindAll(value => IsKnown(value.Text));
        _knownCount = CountRows(known);
        Refusals = known.FindAll(value => StatusWords.ReadValue(value.Text) > RowStatus.Valid);
    }

    public int Column { get; }

    public string Header { get; }

    public HeaderWords Words { get; }

    public ValueKind Kind { get; }

    public int RowCount => _rows.Count;

    public int FilledRowCount { get; }

    /// <summary>The number of different values. An empty cell is a value too.</summary>
    public int ValueCount { get; }

    public int FilledValueCount { get; }

    public bool IsMostlyFilled => FilledRowCount * 2 > RowCount;

    /// <summary>The <see cref="MaxFewValues"/> most frequent values that are not empty, most frequent first.</summary>
    public List<CellValue> CommonFilled { get; }

    /// <summary>The values that are known to refuse a ticket, such as "cancelled".</summary>
    public List<CellValue> Refusals { get; }

    /// <summary>Whether several cells hold a known status, and at least one of them refuses a ticket.</summary>
    public bool HasSeveralStatuses => _knownCount > 1 && Refusals.Count > 0;

    /// <summary>Whether the known statuses are what the column is for, unlike a few among remarks.</summary>
    public bool ConsistsOfStatuses =>
        HasSeveralStatuses && (_knownCount * 2 > RowCount || (FilledValueCount == ValueCount && Splits));

    /// <summary>Whether a few words or codes fill most rows.</summary>
    public bool HasFewValues
    {
        get
        {
            var isRepetitive = ValueCount <= MaxFewValues || _common[0].Count > 1;
            return isRepetitive
                && CountRows(_common) * 3 >= RowCount * 2
                && CountRows(CommonFilled.Where(value => IsLabel(value.Text))) * 2 >= FilledRowCount;
        }
    }

    /// <summary>Whether the column divides the rows into a few groups, one of which could be the cancelled.</summary>
    public bool Splits =>
        Kind is ValueKind.Date ? !IsMostlyFilled : HasFewValues && ValueCount is > 1 and <= MaxFewValues;

    /// <summary>A text that is the same for a later export, unless the column gains or loses a kind of value.</summary>
    public string Signature =>
        Kind is ValueKind.Date
            ? "dates"
            : string.Join('|', ListFilled().Select(value => value.Text).Order(StringComparer.Ordinal));

    /// <summary>Reads the column again, and returns its values, most frequent first.</summary>
    public IEnumerable<CellValue> ListAll() => ValueCount <= MaxFewValues ? _common : CountValues().Select(ToValue);

    public bool HasCell(Func<string, bool> test) => _rows.Any(row => test(row[Column]));

    /// <summary>Returns the words among dates or amounts, such as "pending" or "waived".</summary>
    public IEnumerable<CellValue> ListStrayValues() =>
        Kind switch
        {
            ValueKind.Date => ListOtherThan(CellKinds.IsDate),
            ValueKind.Amount => ListOtherThan(CellKinds.IsAmount),
            _ => [],
        };

    private static int CountRows(IEnumerable<CellValue> values) => values.Sum(value => value.Count);

    /// <summary>Returns the first row with each value and the number of such rows, most frequent first.</summary>
    private List<KeyValuePair<SheetRow, int>> CountValues() =>
        [.. _rows.CountBy(row => row, new CellComparer(Column)).OrderByDescending(pair => pair.Value)];

    private CellValue ToValue(KeyValuePair<SheetRow, int> counted) =>
        new(counted.Key[Column], counted.Value, counted.Key);

    private IEnumerable<CellValue> ListFilled() => ListAll().Where(value => value.Text.Length > 0);

    private IEnumerable<CellValue> ListOtherThan(Func<string, bool> isOfKind) =>
        ListFilled()
            .Where(value => !isOfKind(value.Text) && !CellKinds.IsBlank(value.Text) && !StatusWords.IsFree(value.Text));

    /// <summary>An ambiguous word, such as "void", counts where it is the only mark in its column.</summary>
    private bool IsKnown(string text) =>
        FilledValueCount == 1 && ValueCount == 2
            ? StatusWords.ReadValue(text) is not null
            : StatusWords.IsEvidence(text);

    /// <summary>Returns whether a cell is a word, a flag, or a short number that does not just count rows.</summary>
    private bool IsLabel(string text)
    {
        if (text.Length <= MaxCodeLength && int.TryParse(text, CultureInfo.InvariantCulture, out _))
        {
            return ValueCount * 2 <= RowCount || HasCell(cell => cell == "0");
        }

        return !text.Any(letter => letter == '@' || char.IsDigit(letter)) || WordRegex().IsMatch(text);
    }

    [GeneratedRegex(@"(^|\s)\p{L}{3,}[,.:;]?(\s|$)", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex WordRegex();

    /// <summary>Compares rows by one cell, without unpacking it.</summary>
    private sealed class CellComparer(int column) : IEqualityComparer<SheetRow>
    {
        public bool Equals(SheetRow? x, SheetRow? y) => x!.GetUtf8(column).SequenceEqual(y!.GetUtf8(column));

        public int GetHashCode(SheetRow obj)
        {
            var hash = default(HashCode);
            hash.AddBytes(obj.GetUtf8(column));
            return hash.ToHashCode();
        }
    }
}

/// <summary>A value in a column, with the number of rows that have it.</summary>
internal sealed record CellValue(string Text, int Count, SheetRow FirstRow);
