using Actors.Privacy;

namespace Actors.Api.Privacy;

/// <summary>What a search has found about a person.</summary>
/// <param name="Groups">The kinds of record that have matches, or that could not be searched.</param>
public sealed record PersonSearchResult(IReadOnlyList<PersonSearchGroup> Groups)
{
    /// <summary>Whether every kind was searched and all matches are listed.</summary>
    public bool Complete => Groups.All(group => group is { Truncated: false, Failed: false });
}

/// <summary>The matching records of one kind.</summary>
/// <param name="Kind">The kind of record, such as <c>attendee</c>.</param>
/// <param name="Title">The kind's name in the caller's language.</param>
/// <param name="Records">At most 100 records.</param>
/// <param name="Truncated">Whether more records match. Search with a more specific term.</param>
/// <param name="Failed">Whether this kind could not be searched, so that it may have matches. Search again.</param>
public sealed record PersonSearchGroup(
    string Kind,
    string Title,
    IReadOnlyList<PersonalRecord> Records,
    bool Truncated,
    bool Failed
);
