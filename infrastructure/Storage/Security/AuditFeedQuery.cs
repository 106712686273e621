namespace Actors.Storage;

/// <summary>Selects a page of the audit log by position.</summary>
/// <param name="Position">The log position of the last event already read, or null for the first page.</param>
/// <param name="Descending">Whether to read the newest events first.</param>
/// <param name="Search">Words that an event must all contain.</param>
/// <param name="From">The start of the time range, inclusive.</param>
/// <param name="To">The end of the time range, exclusive.</param>
/// <param name="FailedOnly">Whether to return only events that did not succeed.</param>
public sealed record AuditFeedQuery(
    long? Position,
    int Limit,
    bool Descending,
    string? Search,
    DateTimeOffset? From,
    DateTimeOffset? To,
    bool FailedOnly
);
