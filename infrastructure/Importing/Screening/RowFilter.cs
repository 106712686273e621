namespace Actors.Importing;

/// <summary>Selects the rows that have one of some values in a column.</summary>
/// <param name="Column">The number of the column, from 1.</param>
/// <param name="Values">The cells exactly as they are read. An empty string selects the empty cells.</param>
public sealed record RowFilter(int Column, ImmutableHashSet<string> Values)
{
    public bool Matches(SheetRow row) => Values.Contains(row[Column]);
}
