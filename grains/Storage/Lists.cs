using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Dapper;

namespace Actors.Storage;

/// <summary>The search, sort order and paging of a list request. Endpoints bind it from the query string.</summary>
/// <param name="Search">
/// Search words, at most 200 characters in total. A row must contain all of them. Omit to match every row.
/// </param>
/// <param name="Sort">The column to sort by. Omit for the default order.</param>
/// <param name="Descending">Whether to sort that column in descending order.</param>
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
    // The request delegate generator emits invalid code for a nullable string constructor parameter, so the
    // parameters are declared non-nullable and the properties are redeclared here.
    public string? Search { get; init; } = Search;

    public string? Sort { get; init; } = Sort;
}

/// <summary>One page of a list.</summary>
/// <param name="Items">The rows on this page.</param>
/// <param name="Total">The number of matching rows across all pages.</param>
public sealed record ListPage<T>(IReadOnlyList<T> Items, int Total)
{
    public ListPage<TResult> Select<TResult>(Func<T, TResult> map) => new([.. Items.Select(map)], Total);
}

/// <summary>The SQL fragments of a list that supports searching, sorting and paging.</summary>
/// <param name="Columns">The select list.</param>
/// <param name="From">The tables, with their joins.</param>
/// <param name="Order">
/// The default order. It must be unique per row, because it also breaks ties in other sorts.
/// </param>
internal sealed record ListSql(string Columns, string From, string Order)
{
    public string Where { get; init; } = "1 = 1";

    /// <summary>The SQL expression for name searches. It must consist of <see cref="NameKey"/> values.</summary>
    public string? SearchKey { get; init; }

    /// <summary>The SQL expression for case-insensitive searches in plain text, such as ids and addresses.</summary>
    public string? SearchText { get; init; }

    /// <summary>Maps each allowed value of <see cref="ListQuery.Sort"/> to its SQL expression.</summary>
    public Dictionary<string, string> Sorts { get; } = [];
}

/// <summary>Thrown when a <see cref="ListQuery"/> is invalid. The message names the parameter.</summary>
internal sealed class ListQueryException(string message) : Exception(message);

/// <summary>Executes a <see cref="ListQuery"/>. Throws <see cref="ListQueryException"/> if it is invalid.</summary>
internal static class Lists
{
    private const int MaxWords = 8;
    private const int MaxLimit = 1_000;

    /// <summary>Searches, sorts and pages a list in SQL.</summary>
    public static async Task<ListPage<T>> PageAsync<T>(
        this Tables tables,
        ListSql list,
        ListQuery query,
        object? parameters,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    )
    {
        Validate(query, list.Sorts.Keys);
        var values = new DynamicParameters(parameters);
        var where = new StringBuilder($"({list.Where})");
        foreach (var (index, word) in GetSearchWords(query).Index())
        {
            values.Add($"key{index}", ToLikePattern(NameKey.From(word)));
            values.Add($"word{index}", ToLikePattern(word));
            where.Append($" AND (({list.SearchKey ?? "''"}) LIKE @key{index} ESCAPE '!'");
            where.Append($" OR lower({list.SearchText ?? "''"}) LIKE lower(@word{index}) ESCAPE '!')");
        }

        var direction = query.Descending ? "DESC" : "ASC";
        var order = query.Sort is null ? list.Order : $"{list.Sorts[query.Sort]} {direction} NULLS LAST, {list.Order}";
        var rows = await tables.ListAsync(
            $"SELECT {list.Columns} FROM {list.From} WHERE {where} "
                + $"ORDER BY {order} LIMIT {query.Limit} OFFSET {query.Offset}",
            values,
            read,
            cancellationToken
        );

        // On the last page, the total is known without a second query.
        var isLastPage = rows.Length < query.Limit && (rows.Length > 0 || query.Offset == 0);
        if (isLastPage)
        {
            return new(rows, query.Offset + rows.Length);
        }

        var total = await tables.FindAsync(
            $"SELECT count(*) FROM {list.From} WHERE {where}",
            values,
            row => (int)row.GetInt64(0),
            cancellationToken
        );
        return new(rows, total);
    }

    /// <summary>Searches, sorts and pages a short list in memory.</summary>
    /// <param name="text">Returns the searchable text of a row.</param>
    public static ListPage<T> Page<T>(
        this IEnumerable<T> rows,
        ListQuery query,
        Func<T, string>? text = null,
        params (string Name, Func<T, object?> Value)[] sorts
    )
    {
        Validate(query, sorts.Select(sort => sort.Name));
        var keys = GetSearchWords(query).Select(NameKey.From).ToList();
        rows = rows.Where(row =>
            keys.TrueForAll(key => NameKey.From(text?.Invoke(row) ?? "").Contains(key, StringComparison.Ordinal))
        );
        if (Array.Find(sorts, sort => sort.Name == query.Sort).Value is { } value)
        {
            object? Key(T row) => value(row) is string name ? NameKey.From(name) : value(row);
            rows = query.Descending ? rows.OrderByDescending(Key) : rows.OrderBy(Key);
        }

        var all = rows.ToList();
        return new([.. all.Skip(query.Offset).Take(query.Limit)], all.Count);
    }

    private static IEnumerable<string> GetSearchWords(ListQuery query) =>
        ColumnText
            .Truncate(query.Search ?? "")
            .Replace(',', ' ')
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            .Take(MaxWords);

    private static string ToLikePattern(string word)
    {
        var escaped = word.Select(character => character is '%' or '_' or '!' ? $"!{character}" : $"{character}");
        return $"%{string.Concat(escaped)}%";
    }

    private static void Validate(ListQuery query, IEnumerable<string> sorts)
    {
        var problem = query switch
        {
            { Limit: < 1 or > MaxLimit } => $"'limit' must be between 1 and {MaxLimit}.",
            { Offset: < 0 } => "'offset' must not be negative.",
            { Search.Length: > ColumnText.MaxLength } => $"'search' must be at most {ColumnText.MaxLength} characters.",
            { Sort: not null } when !sorts.Any() => "'sort' is not supported for this list.",
            { Sort: { } sort } when !sorts.Contains(sort) => $"'sort' must be one of: {string.Join(", ", sorts)}.",
            _ => null,
        };
        if (problem is not null)
        {
            throw new ListQueryException(problem);
        }
    }
}
