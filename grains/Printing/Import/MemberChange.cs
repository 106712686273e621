namespace Actors.Printing;

/// <summary>What an import or its undo does to one member.</summary>
/// <param name="Member">The member's ID, or null if one is to be assigned.</param>
/// <param name="Old">The values that must still be stored, or null if the member is added.</param>
/// <param name="New">The values to store, or null if the member is removed.</param>
public sealed record MemberChange(
    long? Member,
    NewMember? Old,
    StoredTerms OldTerms,
    NewMember? New,
    StoredTerms NewTerms
)
{
    /// <summary>Changes of the same unit pass student numbers to each other, so they share a transaction.</summary>
    public int Unit { get; init; }

    /// <summary>Whether the member is removed as a duplicate. Any other removal requires an unused member.</summary>
    public bool IsMerge { get; init; }

    /// <summary>Whether it changes an own limit of a member who is in the list afterwards.</summary>
    public bool ChangesLimit =>
        New is not null
        && (OldTerms.Values.Monthly != NewTerms.Values.Monthly || OldTerms.Values.Daily != NewTerms.Values.Daily);
}
