using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>The different values in a column, and the evidence that they give of a status.</summary>
internal sealed partial class ColumnValues
{
    private const int MaxFewValues = 12;
    private const int MaxCodeLength = 3;

    /// <summary>The number of different values that are searched for known words.</summary>
    private const int MaxSearchedValues = 1_000;

    private readonly int _knownCount;

    public ColumnValues(ImportTable table, int column)
    {
        Column = column;
        Header = table.Headers[column - 1];
        RowCount = table.Rows.Count;
        All =
        [
            .. table
                .Rows.GroupBy(row => row[column], StringComparer.Ordinal)
                .Select(rows => new CellValue(rows.Key, rows.Count(), rows.First()))
                .OrderByDescending(value => value.Count),
        ];
        Filled = All.FindAll(value => value.Text.Length > 0);
        var known = Filled.Take(MaxSearchedValues).Where(value => IsKnown(value.Text)).ToList();
        _knownCount = CountRows(known);
        Refusals = known.FindAll(value => StatusWords.ReadValue(value.Text) > RowStatus.Valid);
    }

    public int Column { get; }

    public string Header { get; }

    public int RowCount { get; }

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

    /// <summary>Whether every row has a date or an amount above 0, so that "Paid" excludes no row.</summary>
    public bool HasFigureInEveryRow => All.TrueForAll(value => IsFigure(value.Text));

    /// <summary>Whether a few words or codes fill most rows, or only some rows have a date.</summary>
    public bool HasFewValues
    {
        get
        {
            if (HasOnlyDates)
            {
                return Filled.Count < All.Count;
            }

            var common = All.Take(MaxFewValues).ToList();
            var isRepetitive = All.Count <= MaxFewValues || All[0].Count > 1;
            var labels = CountRows(Filled.Take(MaxFewValues).Where(value => IsLabel(value.Text)));
            return isRepetitive && CountRows(common) * 3 >= RowCount * 2 && labels * 2 >= CountRows(Filled);
        }
    }

    /// <summary>Whether the column divides the rows into a few groups, one of which could be the cancelled.</summary>
    public bool Splits =>
        HasFewValues && (HasOnlyDates ? CountRows(Filled) * 2 <= RowCount : All.Count is > 1 and <= MaxFewValues);

    /// <summary>A text that is the same for a later export, unless the column gains or loses a kind of value.</summary>
    public string Signature =>
        HasOnlyDates ? "dates" : string.Join('|', Filled.Select(value => value.Text).Order(StringComparer.Ordinal));

    private bool HasOnlyDates => Filled.TrueForAll(value => DateRegex().IsMatch(value.Text));

    private static int CountRows(IEnumerable<CellValue> values) => values.Sum(value => value.Count);

    private static bool IsFigure(string text) =>
        text.AsSpan().ContainsAnyInRange('1', '9') && !WordRegex().IsMatch(text);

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

    [GeneratedRegex(@"^\d{1,4}[-/.]\d\d?[-/.]\d", RegexOptions.NonBacktracking)]
    private static partial Regex DateRegex();
}

/// <summary>A value in a column, with the number of rows that have it.</summary>
internal sealed record CellValue(string Text, int Count, SheetRow FirstRow);
