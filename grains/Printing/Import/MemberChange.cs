namespace Actors.Printing;

/// <summary>What an import or its undo does to one member.</summary>
/// <param name="Member">The member's ID, or null if one is to be assigned.</param>
/// <param name="Old">The values that must still be stored, or null if the member is added.</param>
/// <param name="New">The values to store, or null if the member is removed.</param>
/// <param name="OldLimit">The member's own monthly limit before the change, or null for the general one.</param>
public sealed record MemberChange(long? Member, NewMember? Old, int? OldLimit, NewMember? New, int? NewLimit)
{
    /// <summary>Changes of the same unit pass student numbers to each other, so they share a transaction.</summary>
    public int Unit { get; init; }

    /// <summary>Whether the member is removed as a duplicate. Any other removal requires an unused member.</summary>
    public bool IsMerge { get; init; }
}
