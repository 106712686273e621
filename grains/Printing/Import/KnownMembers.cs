namespace Actors.Printing;

/// <summary>The stored members that a file is compared with.</summary>
/// <param name="Terms">The terms of the members who have any, by member ID.</param>
/// <param name="Unused">The IDs of the members who have no files, prints or personal printers.</param>
public sealed record KnownMembers(
    IReadOnlyList<PrintOwner> Members,
    IReadOnlyDictionary<long, StoredTerms> Terms,
    IReadOnlySet<long> Unused,
    IReadOnlyList<GroupName> Groups
)
{
    /// <summary>The IDs of the members who have both numbers, and not from an import as far as is known.</summary>
    public IReadOnlySet<long> WithEnteredNumbers { get; init; } = ImmutableHashSet<long>.Empty;

    /// <summary>The further members, whom the file cannot be about. They only count as absent.</summary>
    public UnloadedMembers Unloaded { get; init; } = new(Count: 0, UnblockedCount: 0, UnusedCount: 0);

    public StoredTerms GetTerms(long member) => Terms.GetValueOrDefault(member, StoredTerms.None);
}

/// <summary>The numbers of the stored members that were not loaded for a plan.</summary>
public sealed record UnloadedMembers(int Count, int UnblockedCount, int UnusedCount);
