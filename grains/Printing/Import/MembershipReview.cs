using Actors.Importing;

namespace Actors.Printing;

/// <summary>
/// Asks whether an import blocks the members who have left, and unblocks those in the file whom no import is known to
/// have blocked. Blocking replaces the member's own monthly limit with 0, and unblocking gives the imported limit, if
/// any. The review also offers to remove unused members who are not in the file. Without an answer, nothing changes.
/// </summary>
/// <param name="blocked">The IDs of the members whose limit is 0 before the import.</param>
internal sealed class MembershipReview(QuestionList questions, HashSet<long> blocked, KnownMembers known)
{
    public const int MaxNames = 20;

    private const string AbsentId = "absent";
    private const string UnusedId = "unused";

    private static readonly ImportChoice s_keep = new("keep", Translatable("Change nothing"));
    private static readonly ImportChoice s_block = new(
        "block",
        Translatable("Block them (replaces their own limit with 0)")
    );
    private static readonly ImportChoice s_unblock = new("unblock", Translatable("Unblock them"));
    private static readonly ImportChoice s_remove = new("remove", Translatable("Remove them from the list"));

    private readonly HashSet<PrintOwner> _listed = [];

    /// <summary>The IDs of the members who are blocked or unblocked by an answer.</summary>
    private readonly HashSet<long> _toggled = [];

    /// <summary>The IDs of the members who have no row in the file.</summary>
    public HashSet<long> Absent { get; } = [];

    /// <summary>The IDs of the members to remove.</summary>
    public HashSet<long> Removals { get; } = [];

    /// <summary>Returns whether the question's answer removes its members.</summary>
    public static bool IsRemoval(ImportQuestion question) =>
        question.Id == UnusedId && question.Answer == s_remove.Value;

    /// <summary>Returns whether an answer blocks or removes the members who are not in the file.</summary>
    public static bool ChangesAbsentMembers(ImportTable table) =>
        table.Answers.Contains(AbsentId, s_block.Value) || table.Answers.Contains(UnusedId, s_remove.Value);

    /// <param name="rows">The rows of the file, each with the existing member whom it is about.</param>
    public void Ask(IEnumerable<(ImportRow Row, PrintOwner? Member)> rows)
    {
        _listed.UnionWith(MembersOf(row => row.Outcome is not ImportOutcome.Skipped));
        var leftOut = MembersOf(row => row.Outcome is ImportOutcome.Skipped).Except(_listed).ToList();
        var absent = known
            .Members.Where(member => !_listed.Contains(member))
            .Except(leftOut)
            .Where(member => !SampleIds.IsSample(member.UnionNumber))
            .ToList();
        Absent.UnionWith(absent.Select(member => member.Id));
        AskAbout("leftOut", leftOut, s_block, names => Translatable("Members whose rows are left out: {names}", names));
        AskAbout(AbsentId, absent, s_block, names => Translatable("Members who are not in the file: {names}", names));
        AskAboutUnused(absent.FindAll(member => known.Unused.Contains(member.Id)));
        AskAbout("blocked", MembersOf(IsImported), s_unblock, names =>
            Translatable("Blocked members who are in the file: {names}", names)
        );

        IEnumerable<PrintOwner> MembersOf(Func<ImportRow, bool> filter) =>
            rows.Where(pair => filter(pair.Row)).Select(pair => pair.Member).OfType<PrintOwner>();
    }

    /// <summary>Returns a member's terms with the effect of the answers.</summary>
    public StoredTerms Apply(long member, StoredTerms terms)
    {
        if (!_toggled.Contains(member))
        {
            return terms;
        }

        return blocked.Contains(member) ? terms.Unblock() : terms.Block();
    }

    /// <summary>Adds the effect of the answers to a row.</summary>
    public ImportRow Describe(ImportRow row, PrintOwner? member)
    {
        if (member is null)
        {
            return row;
        }

        var isChanged = _toggled.Contains(member.Id);
        var wasBlocked = blocked.Contains(member.Id);
        if (IsImported(row) && wasBlocked)
        {
            return isChanged
                ? row with
                {
                    Outcome = ImportOutcome.Updated,
                }
                : row.WarnIfProblem(new("still_blocked", Translatable("This member’s limit remains 0 sheets.")));
        }

        if (row.Outcome is ImportOutcome.Skipped && !wasBlocked && !_listed.Contains(member))
        {
            return isChanged
                ? row with
                {
                    Outcome = ImportOutcome.Blocked,
                }
                : row.WarnIfProblem(new("still_member", Translatable("This person remains a member and can print.")));
        }

        return row;
    }

    private static bool IsImported(ImportRow row) => row.Outcome is ImportOutcome.Updated or ImportOutcome.Unchanged;

    private void AskAboutUnused(List<PrintOwner> members)
    {
        if (IsChosen(UnusedId, members, s_remove, GetText))
        {
            Removals.UnionWith(members.Select(member => member.Id));
        }

        static LocalizableText GetText(string names) =>
            Translatable("Members who are not in the file and have no uploads or prints: {names}", names);
    }

    private void AskAbout(
        string id,
        IEnumerable<PrintOwner> candidates,
        ImportChoice change,
        Func<string, LocalizableText> getText
    )
    {
        var unblocks = change == s_unblock;
        var members = candidates.Where(member => blocked.Contains(member.Id) == unblocks).ToList();
        if (IsChosen(id, members, change, getText))
        {
            _toggled.UnionWith(members.Select(member => member.Id));
        }
    }

    private bool IsChosen(
        string id,
        List<PrintOwner> members,
        ImportChoice change,
        Func<string, LocalizableText> getText
    )
    {
        if (members.Count == 0)
        {
            return false;
        }

        var unloadedCount = id switch
        {
            AbsentId => known.Unloaded.UnblockedCount,
            UnusedId => known.Unloaded.UnusedCount,
            _ => 0,
        };
        var count = members.Count + unloadedCount;
        var names = string.Join(", ", members.Take(MaxNames).Select(member => member.Surname));
        var text = getText(count > MaxNames ? $"{names}, …" : names);
        var question = new ImportQuestion(id, Translatable("Who may print?"), text, count, [s_keep, change]);
        return questions.Ask(question with { Answer = s_keep.Value }) == change.Value;
    }
}
