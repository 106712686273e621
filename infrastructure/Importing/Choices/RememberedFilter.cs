namespace Actors.Importing;

/// <summary>The stored form of a <see cref="RowFilter"/>.</summary>
public sealed record RememberedFilter(int Column, string[] Hashes)
{
    private const int MaxValues = 100;

    /// <summary>Returns null if the table has no filter that may be stored.</summary>
    public static RememberedFilter? Create(ImportTable table, RememberedFilter? previous)
    {
        if (table.LeftOut is not { } filter)
        {
            return null;
        }

        var mayIdentifyPeople = MayIdentifyPeople(table, filter.Column);
        var chosen = filter.Values.Where(value => value.Length == 0 || !mayIdentifyPeople).Select(Hash);

        // A week without cancellations must not end the rule that leaves them out.
        var former = previous?.Column == filter.Column ? previous.Hashes : [];
        var imported = ListValues(table, filter.Column).Where(value => !filter.Values.Contains(value)).Select(Hash);
        var standing = former.Except(imported, StringComparer.Ordinal);
        string[] hashes = [.. chosen.Union(standing, StringComparer.Ordinal).Take(MaxValues)];
        return hashes.Length == 0 ? null : new RememberedFilter(filter.Column, hashes);
    }

    /// <param name="column">The number that the column has in this table, or 0 if it is missing.</param>
    public RowFilter? ToFilter(ImportTable table, int column) =>
        column == 0
            ? null
            : new RowFilter(column, [.. ListValues(table, column).Where(value => Hashes.Contains(Hash(value)))]);

    /// <summary>The hash of a name or a phone number can be guessed. Unlike these, categories repeat.</summary>
    private static bool MayIdentifyPeople(ImportTable table, int column)
    {
        var isPersonalField = table.Columns.Any(pair =>
            pair.Value == column
            && (pair.Key.Content is not FieldContent.Other || pair.Key.ReplacesName || pair.Key.IsSecret)
        );
        var cells = table.Rows.Select(row => row[column]).Where(cell => cell.Length > 0).ToList();
        return isPersonalField || cells.Distinct(StringComparer.Ordinal).Count() * 2 > cells.Count + 1;
    }

    private static IEnumerable<string> ListValues(ImportTable table, int column) =>
        table.Rows.Select(row => row[column]).Distinct(StringComparer.Ordinal);

    private static string Hash(string value) => QuestionList.CreateId("value", value);
}
