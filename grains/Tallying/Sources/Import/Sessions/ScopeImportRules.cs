using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Decides whether the tickets of rows without a session are for every session or for any.</summary>
/// <remarks>
/// The choice comes from an answer and not from the file, so it only fills a gap. A later import, whose answer may be a
/// mere suggestion, therefore never replaces it.
/// </remarks>
internal static class ScopeImportRules
{
    private const string Later = "later";

    private static readonly ImportProblem s_nowEvery = new(
        "sessions_chosen",
        Translatable("The ticket is now for every session.")
    );

    private static readonly ImportProblem s_nowAny = new(
        "sessions_chosen",
        Translatable("The ticket is now for any session.")
    );

    private static readonly ImportProblem s_kept = new(
        "sessions_kept",
        Translatable(
            "The ticket keeps the earlier choice between every session and any. To change it, select “Change session” in the list of attendees."
        )
    );

    public static ImportChoice[] Choices { get; } =
    [
        .. SessionScopes.Choices.Select(scope => new ImportChoice(
            SessionScopes.Format(scope)!,
            SessionScopes.GetLabel(scope)
        )),
    ];

    /// <summary>Returns the answer to suggest, or null. Cards and passes among other tickets get their own question.</summary>
    public static string? Suggest(EventTickets known, IReadOnlyList<TicketType?> types)
    {
        var next = known
            .Sessions.Values.Where(session => !session.IsCalledOff && session.End > known.Now)
            .OrderBy(session => session.Start);
        var others = types.Where(type => type is not { IsPass: true }).ToList();
        var proposal = ScopeProposal.Create(next, known.Rules.GetCurrent().Event);
        return SessionScopes.Format(proposal.For(others.Count > 0 ? others : types));
    }

    public static LocalizableText WithHint(LocalizableText question) =>
        JoinSentences([question, SessionScopes.Explain(SessionScope.NotChosen)]);

    /// <summary>An empty cell in the column of sessions leaves an existing ticket as it is.</summary>
    public static IEnumerable<PlannedRow> AskAboutEmptyCells(PlanDraft draft)
    {
        if (draft.Known.Sessions.Count == 0 || draft.Table.Columns.GetValueOrDefault(AttendeeFields.Session) == 0)
        {
            return [];
        }

        var rows = draft.AcceptedRows.Where(row => row is { IsValid: true, SessionId: null, Ticket: null }).ToList();
        if (rows.Count == 0)
        {
            return [];
        }

        // The question is never open, so that a script that does not know it can import.
        var suggestion = Suggest(draft.Known, rows.ConvertAll(row => row.Type));
        var question = new ImportQuestion(
            "session-empty",
            AttendeeFields.Session.Label,
            WithHint(Translatable("Some new attendees have no session. Which sessions are their tickets for?")),
            rows.Count,
            [.. Choices, new(Later, Translatable("Decide later"))]
        )
        {
            Answer = draft.Table.AcceptsSuggestions ? suggestion ?? Later : Later,
        };
        var scope = SessionScopes.Parse(draft.Questions.Ask(question));
        return rows.Select(row => row with { Scope = scope });
    }

    /// <summary>The cards in a list of members should not hold a place at every session unnoticed.</summary>
    public static IEnumerable<PlannedRow> AskAboutPasses(PlanDraft draft)
    {
        if (draft.Known.Sessions.Count == 0)
        {
            return [];
        }

        var rules = draft.Known.Rules.GetCurrent();
        var byPass = draft
            .AcceptedRows.Where(row => row is { IsValid: true, Scope: SessionScope.Every })
            .ToLookup(row => (row.Type ?? rules.FindType(row.Ticket?.Type)) is { IsPass: true });
        if (byPass.Count < 2)
        {
            return [];
        }

        var question = new ImportQuestion(
            "session-passes",
            AttendeeFields.Session.Label,
            Translatable("Which sessions are the cards and passes for?"),
            byPass[true].Count(),
            Choices
        )
        {
            Suggestion = Suggest(
                draft.Known,
                [.. byPass[true].Select(row => row.Type ?? rules.FindType(row.Ticket?.Type))]
            ),
        };
        var scope = SessionScopes.Parse(draft.Questions.Ask(question));
        return byPass[true].Select(row => row with { Scope = scope });
    }

    /// <summary>Says what the answer does to each existing ticket.</summary>
    public static IEnumerable<PlannedRow> DescribeChoices(PlanDraft draft) =>
        draft
            .Rows.Where(row => row is { Scope: not SessionScope.NotChosen, IsImported: true, Ticket.SessionId: null })
            .Where(row => row.Scope != row.Ticket!.Scope)
            .Select(row =>
                row switch
                {
                    { SetsScope: false } => row.Warn(s_kept),
                    { Scope: SessionScope.Every } => row.Warn(s_nowEvery),
                    _ => row.Warn(s_nowAny),
                }
            );
}
