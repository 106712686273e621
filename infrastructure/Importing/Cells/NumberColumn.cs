namespace Actors.Importing;

/// <summary>The evidence that a column of identifiers gives for and against a spreadsheet's number format.</summary>
internal sealed class NumberColumn
{
    private readonly int _contraryCount;

    public NumberColumn(IEnumerable<string> cells)
    {
        var marked = cells.Where(FormattedNumbers.IsMarked).Distinct(StringComparer.Ordinal).ToList();
        Wrapped = marked.FindAll(cell => FormattedNumbers.Unwrap(cell) != cell);
        var punctuated = marked.FindAll(cell => FormattedNumbers.IsPunctuated(FormattedNumbers.Unwrap(cell)));
        Formatted = punctuated.FindAll(cell => FormattedNumbers.Unformat(cell) != FormattedNumbers.Unwrap(cell));
        _contraryCount = punctuated.Count - Formatted.Count;
    }

    /// <summary>The different cells that are marked as text, such as ="007".</summary>
    public List<string> Wrapped { get; }

    /// <summary>The different cells that can be a formatted whole number, such as 12.0.</summary>
    public List<string> Formatted { get; }

    /// <summary>Whether they outnumber the cells that cannot, such as 12.10. Otherwise, the marks are meant.</summary>
    public bool IsFormatted => Formatted.Count > _contraryCount;

    /// <summary>The formatted cells that may also be identifiers as they stand.</summary>
    public List<string> ListDoubtful() =>
        _contraryCount > 0 ? Formatted : Formatted.FindAll(FormattedNumbers.IsGroupedByPoints);
}
