namespace Actors.Importing;

/// <summary>Selects the rows that have one of some values in a column.</summary>
/// <param name="Column">The number of the column, from 1.</param>
/// <param name="Values">The cells as they are read, in any case. An empty string selects the empty cells.</param>
public sealed record RowFilter(int Column, ImmutableHashSet<string> Values)
{
    public static StringComparer Comparer => StringComparer.OrdinalIgnoreCase;

    public ImmutableHashSet<string> Values { get; } = Values.WithComparer(Comparer);

    public bool Matches(SheetRow row) => Values.Contains(row[Column]);
}
