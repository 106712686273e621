namespace Actors.Storage;

/// <summary>Labels that are derived from a text column when it is shown, and so cannot be searched in SQL.</summary>
/// <param name="Column">The name of the column.</param>
/// <param name="ValuesByLabel">The stored values that each label stands for.</param>
public sealed record ColumnLabels(string Column, ILookup<string, string> ValuesByLabel)
{
    /// <summary>Returns the stored values whose label contains a word, ignoring case and accents.</summary>
    public IEnumerable<string> FindValues(SearchWord word) =>
        ValuesByLabel.Where(label => word.OccursIn(NameKey.From(label.Key))).SelectMany(label => label);
}
