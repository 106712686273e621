using System.Diagnostics.CodeAnalysis;

namespace Actors.Api.Auth;

/// <summary>The query string of a request for the audit log.</summary>
/// <param name="Search">Words that an entry must all contain, at most 200 characters in total.</param>
/// <param name="From">The start of the time range (ISO 8601), inclusive.</param>
/// <param name="To">The end of the time range (ISO 8601), exclusive. A date includes that whole day.</param>
/// <param name="Refused">Whether to return only what was refused or has failed.</param>
/// <param name="Descending">Whether to read the newest entries first.</param>
/// <param name="Cursor">The cursor of the previous page. Repeat the other parameters with it.</param>
/// <param name="Limit">How many entries to return, 1 to 1,000.</param>
public sealed record AuditQuery(
    [AllowNull] string Search = null,
    [AllowNull] string From = null,
    [AllowNull] string To = null,
    bool Refused = false,
    bool Descending = false,
    [AllowNull] string Cursor = null,
    int Limit = 100
)
{
    // Redeclared as nullable, for the same reason as in ListQuery.
    public string? Search { get; init; } = Search;

    public string? From { get; init; } = From;

    public string? To { get; init; } = To;

    public string? Cursor { get; init; } = Cursor;
}
