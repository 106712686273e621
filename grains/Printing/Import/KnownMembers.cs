namespace Actors.Printing;

/// <summary>The stored members that a file is compared with.</summary>
/// <param name="Limits">The members' own monthly limits, by member ID.</param>
/// <param name="Unused">The IDs of the members who have no files, prints or personal printers.</param>
public sealed record KnownMembers(
    IReadOnlyList<PrintOwner> Members,
    IReadOnlyDictionary<long, int> Limits,
    IReadOnlySet<long> Unused
);
