namespace Actors.Storage;

/// <summary>The SQL fragments of a list that supports searching, sorting and paging.</summary>
/// <param name="Columns">The select list.</param>
/// <param name="From">The tables, with their joins.</param>
/// <param name="Order">
/// The default sort order. It must give every row a unique rank, because it also breaks ties in the other sort orders.
/// </param>
public sealed record ListSql(string Columns, string From, string Order)
{
    public string Where { get; init; } = "1 = 1";

    /// <summary>
    /// A unique column, or null. With it, <see cref="Sorts"/> orders only the keys, and <see cref="Columns"/> is read
    /// for one page instead of for every match. Set it if an index covers the sorting but not the columns.
    /// </summary>
    public string? Key { get; init; }

    /// <summary>
    /// The SQL expression in which personal names are found by a <see cref="NameQuery"/>. Its columns must
    /// hold text that was normalized with <see cref="NameKey"/>.
    /// </summary>
    public string? NameSearchSql { get; init; }

    /// <summary>
    /// Builds a condition that searches names in another table. Its argument returns the condition that a SQL
    /// expression contains one word.
    /// </summary>
    public Func<Func<string, string>, string>? RelatedNameSearchSql { get; init; }

    /// <summary>
    /// The SQL expression in which other text, such as ids and addresses, is searched, ignoring case.
    /// </summary>
    public string? TextSearchSql { get; init; }

    /// <summary>The labels that users read in place of a column's values, or null. They are searched too.</summary>
    public ColumnLabels? Labels { get; init; }

    /// <summary>Maps each allowed value of <see cref="ListQuery.Sort"/> to its SQL expression.</summary>
    public Dictionary<string, string> Sorts { get; } = [];
}
