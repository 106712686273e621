using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Lifts the block that an import has set, once the ticket's row is valid again.</summary>
internal static class BlockRules
{
    private const string Unblock = "unblock";
    private const string Keep = "keep";

    private static readonly ImportChoice[] s_choices =
    [
        new(Unblock, Translatable("Unblock")),
        new(Keep, Translatable("Keep what is here")),
    ];

    public static IEnumerable<PlannedRow> AskWhichBlocksAreLifted(PlanDraft draft)
    {
        var byOrigin = draft
            .AcceptedRows.Where(row =>
                row is { IsValid: true, Ticket: { Blocked: true, Revoked: false, Erased: false } }
            )
            .Where(row => row.Incoming.ExportedTicket is null || WasBlockedThroughExport(draft, row.Ticket!))
            .OrderBy(row => row.Line)
            .ToLookup(row => row.Ticket!.BlockedBy);
        var own = Ask(
            draft,
            "own-blocks",
            Translatable("Tickets that an earlier import blocked"),
            [.. byOrigin[BlockOrigin.Import]],
            defaultAnswer: draft.StatesValidity ? Unblock : Keep
        );
        var unknown = Ask(
            draft,
            "unknown-blocks",
            Translatable("Tickets that staff or an earlier import may have blocked"),
            [.. byOrigin[BlockOrigin.Unknown]],
            defaultAnswer: null
        );
        return [.. own, .. unknown];
    }

    /// <summary>
    /// An export lists a blocked attendee who is inside as present, so it must not lift the block that a list has set.
    /// </summary>
    private static bool WasBlockedThroughExport(PlanDraft draft, CertificateInfo ticket) =>
        ticket.BlockedBy is BlockOrigin.Import && !draft.Baselines.WasWithdrawn(ticket.Id);

    private static IEnumerable<PlannedRow> Ask(
        PlanDraft draft,
        string id,
        LocalizableText text,
        List<PlannedRow> rows,
        string? defaultAnswer
    )
    {
        if (rows.Count == 0)
        {
            return [];
        }

        var question = new ImportQuestion(
            id,
            Translatable("Blocked here, but valid in the file"),
            text,
            rows.Count,
            s_choices
        )
        {
            Answer = defaultAnswer,
            Suggestion = defaultAnswer ?? Keep,
        };
        var answers = draft.Questions.AskForEach(
            question,
            rows.ConvertAll(row => ($"{row.CertificateId}", row.Line, Describe(row)))
        );
        return rows.Where((_, index) => answers[index] == Unblock).Select(row => row with { LiftsBlock = true });
    }

    private static LocalizableText Describe(PlannedRow row) =>
        Verbatim(row.Result.Name.Length > 0 ? row.Result.Name : row.Result.Details);
}
