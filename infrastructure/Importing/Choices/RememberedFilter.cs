namespace Actors.Importing;

/// <summary>The stored form of a <see cref="RowFilter"/>.</summary>
/// <param name="IsIncomplete">Whether some values were not stored, because they could identify a person.</param>
public sealed record RememberedFilter(int Column, string[] Hashes, bool IsIncomplete)
{
    private const int MaxValues = 100;

    /// <summary>Returns null if the table has no filter.</summary>
    public static RememberedFilter? Create(ImportTable table, RememberedFilter? previous)
    {
        if (table.LeftOut is not { } filter)
        {
            return null;
        }

        var chosen = ListCategories(table, filter.Column).Append("").Where(filter.Values.Contains).Select(Hash);

        // A week without cancellations must not end the rule that leaves them out.
        var former = previous?.Column == filter.Column ? previous.Hashes : [];
        var imported = ListValues(table, filter.Column).Where(value => !filter.Values.Contains(value)).Select(Hash);
        var standing = former.Except(imported, StringComparer.Ordinal);
        string[] hashes = [.. chosen.Union(standing, StringComparer.Ordinal).Take(MaxValues)];
        var isIncomplete = filter.Values.Any(value => !hashes.Contains(Hash(value)));
        return hashes.Length > 0 || isIncomplete ? new RememberedFilter(filter.Column, hashes, isIncomplete) : null;
    }

    /// <param name="column">The number that the column has in this table, or 0 if it is missing.</param>
    public RowFilter? ToFilter(ImportTable table, int column) =>
        column == 0
            ? null
            : new RowFilter(column, [.. ListValues(table, column).Where(value => Hashes.Contains(Hash(value)))]);

    /// <summary>The hash of a name or a phone number can be guessed. Unlike these, categories repeat.</summary>
    private static IEnumerable<string> ListCategories(ImportTable table, int column)
    {
        var isPersonalField = table.Columns.Any(pair =>
            pair.Value == column
            && (
                pair.Key.IsPartOfName
                || pair.Key.NamesHolder
                || pair.Key.IsSecret
                || pair.Key.Content is FieldContent.Email
            )
        );
        var cells = table.Rows.Select(row => row[column]).Where(cell => cell.Length > 0).ToList();
        var repeated = cells.CountBy(cell => cell, RowFilter.Comparer).Where(count => count.Value > 1).ToList();

        // Siblings share a phone number, but most numbers in its column are unique.
        var isMostlyUnique = repeated.Sum(count => count.Value) * 2 < cells.Count;
        return isPersonalField || isMostlyUnique ? [] : repeated.Select(count => count.Key);
    }

    private static IEnumerable<string> ListValues(ImportTable table, int column) =>
        table.Rows.Select(row => row[column]).Distinct(RowFilter.Comparer);

    private static string Hash(string value) => QuestionList.CreateId("value", value.ToUpperInvariant());
}
