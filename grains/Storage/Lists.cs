using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Dapper;

namespace Actors.Storage;

/// <summary>Which part of a list is wanted. Routes bind it from the query string; the console's tables make it.</summary>
/// <param name="Search">Words that a row must all contain, at most 200 characters; null for every row.</param>
/// <param name="Sort">The name of a column; null for the list's own order.</param>
/// <param name="Descending">Whether that column is sorted from the highest value.</param>
/// <param name="Offset">How many rows to skip.</param>
/// <param name="Limit">How many rows to return, 1 to 1,000.</param>
public sealed record ListQuery(
    [AllowNull] string Search = null,
    [AllowNull] string Sort = null,
    bool Descending = false,
    int Offset = 0,
    int Limit = 50
)
{
    // the request delegate generator writes code that does not compile for a constructor with a nullable string
    public string? Search { get; init; } = Search;

    public string? Sort { get; init; } = Sort;
}

/// <summary>A part of a list.</summary>
/// <param name="Items">The rows that were asked for.</param>
/// <param name="Total">How many rows match, in all parts together.</param>
public sealed record ListPage<T>(IReadOnlyList<T> Items, int Total)
{
    public ListPage<TResult> Select<TResult>(Func<T, TResult> map) => new([.. Items.Select(map)], Total);
}

/// <summary>The SQL of a list that is searched, sorted and paged.</summary>
/// <param name="Columns">What is selected.</param>
/// <param name="From">The tables, with their joins.</param>
/// <param name="Order">The list's own order. It must be total: it also breaks the ties of other orders.</param>
internal sealed record ListSql(string Columns, string From, string Order)
{
    public string Where { get; init; } = "1 = 1";

    /// <summary>An expression made of <see cref="NameKey"/> values, in which names are searched.</summary>
    public string? SearchKey { get; init; }

    /// <summary>An expression of plain text, such as ids and addresses, that is searched whatever its case.</summary>
    public string? SearchText { get; init; }

    /// <summary>The expression of each value of <see cref="ListQuery.Sort"/>.</summary>
    public Dictionary<string, string> Sorts { get; } = [];
}

/// <summary>A <see cref="ListQuery"/> has a value that the list does not take; the message names it.</summary>
internal sealed class ListQueryException(string message) : Exception(message);

/// <summary>Answers a <see cref="ListQuery"/>, or throws <see cref="ListQueryException"/>.</summary>
internal static class Lists
{
    private const int MaxWords = 8;

    public static async Task<ListPage<T>> PageAsync<T>(
        this Tables tables,
        ListSql list,
        ListQuery query,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    )
    {
        Check(query, list.Sorts.Keys);
        var values = new DynamicParameters(parameters);
        var where = new StringBuilder($"({list.Where})");
        foreach (var (index, word) in Words(query).Index())
        {
            values.Add($"key{index}", Pattern(NameKey.Of(word)));
            values.Add($"word{index}", Pattern(word));
            where.Append($" AND (({list.SearchKey ?? "''"}) LIKE @key{index} ESCAPE '!'");
            where.Append($" OR lower({list.SearchText ?? "''"}) LIKE lower(@word{index}) ESCAPE '!')");
        }

        var order = query.Sort is null
            ? list.Order
            : $"{list.Sorts[query.Sort]} {(query.Descending ? "DESC" : "ASC")} NULLS LAST, {list.Order}";
        var rows = await tables.ListAsync(
            $"SELECT {list.Columns} FROM {list.From} WHERE {where} ORDER BY {order} LIMIT {query.Limit} OFFSET {query.Offset}",
            values,
            read,
            cancellationToken
        );
        var isLast = rows.Length < query.Limit && (rows.Length > 0 || query.Offset == 0);
        return new(
            rows,
            isLast
                ? query.Offset + rows.Length
                : await tables.FindAsync(
                    $"SELECT count(*) FROM {list.From} WHERE {where}",
                    values,
                    row => (int)row.GetInt64(0),
                    cancellationToken
                )
        );
    }

    /// <summary>The same for a short list that is in memory.</summary>
    /// <param name="text">What is searched in a row.</param>
    public static ListPage<T> Page<T>(
        this IEnumerable<T> rows,
        ListQuery query,
        Func<T, string>? text = null,
        params (string Name, Func<T, object?> Value)[] sorts
    )
    {
        Check(query, sorts.Select(sort => sort.Name));
        var keys = Words(query).Select(NameKey.Of).ToList();
        rows = rows.Where(row =>
            keys.TrueForAll(key => NameKey.Of(text?.Invoke(row) ?? "").Contains(key, StringComparison.Ordinal))
        );
        if (Array.Find(sorts, sort => sort.Name == query.Sort).Value is { } value)
        {
            object? Key(T row) => value(row) is string name ? NameKey.Of(name) : value(row);
            rows = query.Descending ? rows.OrderByDescending(Key) : rows.OrderBy(Key);
        }

        var all = rows.ToList();
        return new([.. all.Skip(query.Offset).Take(query.Limit)], all.Count);
    }

    private static IEnumerable<string> Words(ListQuery query) =>
        ColumnText
            .Cut(query.Search ?? "")
            .Replace(',', ' ')
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            .Take(MaxWords);

    private static string Pattern(string word) =>
        $"%{string.Concat(word.Select(sign => sign is '%' or '_' or '!' ? $"!{sign}" : $"{sign}"))}%";

    private static void Check(ListQuery query, IEnumerable<string> sorts)
    {
        var problem = query switch
        {
            { Limit: < 1 or > 1_000 } => "'limit' is not 1 to 1000.",
            { Offset: < 0 } => "'offset' is negative.",
            { Search.Length: > ColumnText.MaxLength } => $"'search' has more than {ColumnText.MaxLength} characters.",
            { Sort: { } sort } when !sorts.Contains(sort) =>
                $"'sort' is none of this list's columns: {string.Join(", ", sorts.DefaultIfEmpty("it has one order only"))}.",
            _ => null,
        };
        if (problem is not null)
        {
            throw new ListQueryException(problem);
        }
    }
}
