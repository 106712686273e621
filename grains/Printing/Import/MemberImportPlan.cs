using Actors.Importing;

namespace Actors.Printing;

/// <summary>What an import of members will do.</summary>
/// <param name="Changes">The changes, ordered by unit.</param>
/// <param name="ListedIds">The stored members who are in the file, which counts as activity for retention.</param>
/// <param name="BlockedWithoutRow">The number of members who are blocked because they are not in the file.</param>
/// <param name="Groups">The groups that the imported rows name. Those to be created have negative IDs.</param>
/// <param name="StatesTerms">Whether the file has a column for a limit, the group or the last day.</param>
public sealed record MemberImportPlan(
    IReadOnlyList<ImportRow> Rows,
    IReadOnlyList<ImportQuestion> Questions,
    IReadOnlyList<MemberChange> Changes,
    IReadOnlyList<long> ListedIds,
    int BlockedWithoutRow,
    IReadOnlyList<GroupName> Groups,
    bool StatesTerms
)
{
    /// <summary>Returns whether the question's answer removes its members.</summary>
    public static bool IsRemoval(ImportQuestion question) => MembershipReview.IsRemoval(question);
}
