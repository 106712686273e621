using System.Diagnostics.CodeAnalysis;

namespace Actors.Storage;

/// <summary>The search, sort order and paging of a list request. Endpoints bind it from the query string.</summary>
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
    // These properties are redeclared to make them nullable. The constructor parameters cannot be nullable, because
    // ASP.NET Core's request delegate generator would then emit invalid code.

    /// <summary>Search words, at most 200 characters in total. A row must contain all of them.</summary>
    public string? Search { get; init; } = Search;

    /// <summary>The column to sort by. Omit for the default order.</summary>
    public string? Sort { get; init; } = Sort;
}
