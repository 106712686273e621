namespace Actors.Storage;

/// <summary>The SQL fragments of a list that supports searching, sorting and paging.</summary>
/// <param name="Columns">The select list.</param>
/// <param name="From">The tables, with their joins.</param>
/// <param name="Order">
/// The default order. It must be unique per row, because it also breaks ties in other sorts.
/// </param>
public sealed record ListSql(string Columns, string From, string Order)
{
    public string Where { get; init; } = "1 = 1";

    /// <summary>
    /// The SQL expression to search for personal names, ignoring case and accents. The columns in it must hold text
    /// that was normalized with <see cref="NameKey"/>.
    /// </summary>
    public string? SearchKey { get; init; }

    /// <summary>The SQL expression for case-insensitive searches in plain text, such as ids and addresses.</summary>
    public string? SearchText { get; init; }

    /// <summary>Maps each allowed value of <see cref="ListQuery.Sort"/> to its SQL expression.</summary>
    public Dictionary<string, string> Sorts { get; } = [];
}
