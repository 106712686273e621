using Dapper;

namespace Actors.Storage;

/// <summary>Executes a <see cref="ListQuery"/>. Throws <see cref="ListQueryException"/> if it is invalid.</summary>
public static class Lists
{
    private const int MaxPageSize = 1_000;

    /// <summary>Searches, sorts and pages a list in SQL.</summary>
    public static async Task<ListPage<T>> PageAsync<T>(
        this Tables tables,
        ListSql list,
        ListQuery query,
        object? parameters,
        CancellationToken cancellationToken
    )
    {
        Validate(query, list.Sorts.Keys);
        var values = new DynamicParameters(parameters);
        var where = BuildCondition(tables, list, query, values);
        var rows = await tables.ListAsync<T>(BuildSelect(list, query, where), values, cancellationToken);

        // On the last page, the total is known without a second query.
        var isLastPage = rows.Length < query.Limit && (rows.Length > 0 || query.Offset == 0);
        if (isLastPage)
        {
            return new(rows, query.Offset + rows.Length);
        }

        var total = await tables.FindAsync<int>(
            $"SELECT count(*) FROM {list.From} WHERE {where}",
            values,
            cancellationToken
        );
        return new(rows, total);
    }

    /// <summary>Searches, sorts and pages a list in SQL, and converts each row from its row type.</summary>
    public static async Task<ListPage<T>> PageAsync<TRow, T>(
        this Tables tables,
        ListSql list,
        ListQuery query,
        object? parameters,
        Func<TRow, T> convert,
        CancellationToken cancellationToken
    ) => (await tables.PageAsync<TRow>(list, query, parameters, cancellationToken)).Select(convert);

    /// <summary>Returns the rows of a page without counting all matches, which a feed does not report.</summary>
    public static ValueTask<ImmutableArray<T>> PageWithoutTotalAsync<T>(
        this Tables tables,
        ListSql list,
        ListQuery query,
        object? parameters,
        CancellationToken cancellationToken
    )
    {
        Validate(query, list.Sorts.Keys);
        var values = new DynamicParameters(parameters);
        var where = BuildCondition(tables, list, query, values);
        return tables.ListAsync<T>(BuildSelect(list, query, where), values, cancellationToken);
    }

    /// <summary>Returns all rows that match a search, in no particular order.</summary>
    public static ValueTask<ImmutableArray<T>> SearchAsync<T>(
        this Tables tables,
        ListSql list,
        string? search,
        object? parameters,
        CancellationToken cancellationToken
    )
    {
        var query = new ListQuery(search);
        Validate(query, list.Sorts.Keys);
        var values = new DynamicParameters(parameters);
        var where = BuildCondition(tables, list, query, values);
        return tables.ListAsync<T>($"SELECT {list.Columns} FROM {list.From} WHERE {where}", values, cancellationToken);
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
        var search = new NameQuery(query.Search);
        if (search.Words.Count > 0)
        {
            rows = rows.Where(row => search.Matches([text?.Invoke(row) ?? ""]));
        }

        if (Array.Find(sorts, sort => sort.Name == query.Sort).Value is { } value)
        {
            object? Key(T row) => value(row) is string name ? NameKey.From(name) : value(row);
            rows = query.Descending ? rows.OrderByDescending(Key) : rows.OrderBy(Key);
        }

        var all = rows.ToList();
        return new([.. all.Skip(query.Offset).Take(query.Limit)], all.Count);
    }

    /// <summary>Pages a short list in memory.</summary>
    public static ListPage<T> Page<T>(this IEnumerable<T> rows, PageQuery query) => rows.Page(query.ToListQuery());

    /// <summary>Checks the size of a page of a list or feed.</summary>
    /// <exception cref="ListQueryException">It is not between 1 and 1,000.</exception>
    public static void ValidateLimit(int limit)
    {
        if (limit is < 1 or > MaxPageSize)
        {
            throw new ListQueryException("limit", Translatable("'limit' must be between 1 and {max}.", MaxPageSize));
        }
    }

    /// <summary>Combines the list's condition with the search, whose parameters it adds to the values.</summary>
    private static string BuildCondition(Tables tables, ListSql list, ListQuery query, DynamicParameters values)
    {
        var where = new StringBuilder($"({list.Where})");
        var search = new NameQuery(query.Search);
        values.AddDynamicParams(search.Parameters);
        foreach (var (index, word) in search.Words.Index())
        {
            where.Append(" AND (").Append(word.ToSql(tables, list.NameSearchSql ?? "''", index));
            if (list.RelatedNameSearchSql is { } related)
            {
                where.Append(" OR ").Append(related(keysSql => word.ToSql(tables, keysSql, index)));
            }

            if (list.Labels is { } labels)
            {
                var labelled = labels.FindValues(word).Select(stored => new { StoredValue = stored });
                values.Add($"labelled{index}", ColumnTypes.ToJson(labelled));
                var source = tables.JsonRowsSql($"@labelled{index}", "stored_value text");
                where.Append($" OR {labels.Column} IN (SELECT item.stored_value FROM {source})");
            }

            where.Append($" OR {SearchWord.ToTextSql(list.TextSearchSql ?? "''", index)})");
        }

        return where.ToString();
    }

    internal static string BuildSelect(ListSql list, ListQuery query, string where)
    {
        var direction = query.Descending ? "DESC" : "ASC";
        var order = query.Sort is null ? list.Order : $"{list.Sorts[query.Sort]} {direction} NULLS LAST, {list.Order}";
        var page = $"FROM {list.From} WHERE {where} ORDER BY {order} LIMIT {query.Limit} OFFSET {query.Offset}";
        return query.Sort is not null && list.Key is { } key
            ? $"SELECT {list.Columns} FROM {list.From} WHERE {key} IN (SELECT {key} {page}) ORDER BY {order}"
            : $"SELECT {list.Columns} {page}";
    }

    private static void Validate(ListQuery query, IEnumerable<string> sorts)
    {
        ValidateLimit(query.Limit);
        ListQueryException? problem = query switch
        {
            { Offset: < 0 } => new("offset", Translatable("'offset' must not be negative.")),
            { Search.Length: > ColumnText.MaxLength } => new(
                "search",
                Translatable("'search' must be at most {max} characters.", ColumnText.MaxLength)
            ),
            { Sort: not null } when !sorts.Any() => new("sort", Translatable("'sort' is not supported for this list.")),
            { Sort: { } sort } when !sorts.Contains(sort) => new(
                "sort",
                Translatable("'sort' must be one of: {sorts}.", string.Join(", ", sorts))
            ),
            _ => null,
        };
        if (problem is not null)
        {
            throw problem;
        }
    }
}
