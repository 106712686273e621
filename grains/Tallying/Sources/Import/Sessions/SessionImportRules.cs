using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Keeps one person's tickets for different sessions apart, unless the user says that one has moved.</summary>
internal static class SessionImportRules
{
    private const string Add = "add";
    private const string Move = "move";

    private static readonly ImportProblem s_missing = new(
        "session_missing",
        Translatable(
            "This row has no session. Until you choose, its attendee is expected at every session, but has no reserved place."
        )
    );

    private static readonly ImportProblem s_kept = new(
        "session_kept",
        Translatable("This row has no session, so the attendee’s ticket stays in its current one.")
    );

    private static readonly ImportProblem s_used = new(
        "moved_after_use",
        Translatable("This ticket has already been used. A visit to its former session still counts for that session.")
    );

    private static readonly ImportProblem s_over = new("session_over", Translatable("This session is over."));

    /// <summary>Lets rules that recognise a person or a booking match only within a session.</summary>
    public static ImportRule WithinEachSession(params ImportRule[] rules) =>
        draft => draft.SplitBySession().SelectMany(part => rules.SelectMany(rule => rule(part)));

    /// <summary>A missing session keeps what the ticket has, because without one it would admit to all.</summary>
    public static IEnumerable<PlannedRow> SamePersonWithoutSession(PlanDraft draft) =>
        PairAcrossSessions(draft, row => row.SessionId is null);

    /// <summary>Nothing tells a corrected date from the list of another week.</summary>
    public static IEnumerable<PlannedRow> AskIfMoved(PlanDraft draft)
    {
        var pairs = PairAcrossSessions(draft, row => row.SessionId is not null);
        if (pairs.Count == 0)
        {
            return [];
        }

        var question = new ImportQuestion(
            "other-session",
            AttendeeFields.Session.Label,
            Translatable("Attendees who have a ticket, but not for this session, such as {name}", pairs[0].Result.Name),
            pairs.Count,
            [new(Add, Translatable("Add another ticket")), new(Move, Translatable("Move the existing ticket"))]
        )
        {
            Suggestion = Add,
        };
        var answers = draft.Questions.AskForEach(
            question,
            pairs.ConvertAll(row => ($"{row.CertificateId}", row.Line, Verbatim(row.Result.Name)))
        );
        return pairs.Where((_, index) => answers[index] == Move);
    }

    /// <summary>A row for a called-off session is refused when it is read. This covers the whole event.</summary>
    public static IEnumerable<PlannedRow> RefuseNewTicketsAfterCallOff(PlanDraft draft) =>
        draft.Known.Rules.GetCurrent().Event.IsCalledOff
            ? draft
                .Rows.Where(row => row is { IsImported: true, Ticket: null })
                .Select(row => row.Refuse(AttendeeRowProblems.SessionCalledOff))
            : [];

    public static IEnumerable<PlannedRow> WarnAboutSessions(PlanDraft draft)
    {
        var known = draft.Known;
        if (known.Sessions.Count == 0)
        {
            return [];
        }

        var rows = draft.Rows.Where(row => row.IsImported).ToList();
        var joining = rows.FindAll(row => row.JoinsSession);
        var leaving = joining.Concat(draft.Rows.Where(row => row.Result.Outcome is ImportOutcome.Revoked));
        var ticketsAfterwards = known
            .Tickets.Where(ticket => !ticket.Revoked)
            .ExceptBy(leaving.Select(row => row.CertificateId), ticket => ticket.Id)
            .Select(ticket => ticket.SessionId)
            .Concat(joining.Select(row => row.SessionId))
            .OfType<Guid>()
            .CountBy(id => id)
            .ToDictionary();
        var unloaded = (known.Totals?.BySession ?? ImmutableDictionary<Guid, int>.Empty).ToDictionary(
            total => total.Key,
            total => total.Value - known.Tickets.Count(ticket => !ticket.Revoked && ticket.SessionId == total.Key)
        );
        var freeing = known
            .Tickets.Where(ticket => ticket.Scope is SessionScope.Every)
            .IntersectBy(leaving.Select(row => row.CertificateId), ticket => ticket.Id)
            .Select(Expectation.Of)
            .ToList();
        var otherPlaces = known.OtherPlaces.ToDictionary(
            pair => pair.Key,
            pair =>
                pair.Value
                - freeing.Count(ticket => ticket.HoldsPlaceAt(known.Sessions[pair.Key], known.Rules.GetCurrent()))
        );
        var hasColumn = draft.Table.Columns.GetValueOrDefault(AttendeeFields.Session) > 0;
        return rows.Select(row =>
            row switch
            {
                { SessionId: null, Ticket: null, SetsScope: false } when hasColumn => row.Warn(s_missing),
                { SessionId: null, Ticket.SessionId: not null } when hasColumn || !row.HasUniqueKey => row.Warn(s_kept),
                { SessionId: { } id, JoinsSession: true } => row.Warn(FindWarning(known.Sessions[id]))
                    .Warn(known.Used.Contains(row.CertificateId) ? s_used : null),
                _ => row,
            }
        );

        ImportProblem? FindWarning(EventSession session)
        {
            if (session.End <= known.Now)
            {
                return s_over;
            }

            var taken =
                ticketsAfterwards[session.Id]
                + unloaded.GetValueOrDefault(session.Id)
                + otherPlaces.GetValueOrDefault(session.Id);
            return taken > session.Places
                ? new(
                    "session_overbooked",
                    Translatable(
                        "This session will be overbooked: {taken} taken out of {limit}.",
                        taken,
                        session.Places
                    )
                )
                : null;
        }
    }

    /// <summary>Pairs rows with their attendees' tickets for other sessions that are not over, or for none.</summary>
    private static List<PlannedRow> PairAcrossSessions(PlanDraft draft, Func<PlannedRow, bool> includesRow)
    {
        var known = draft.Known;
        if (known.Sessions.Count == 0)
        {
            return [];
        }

        var tickets = draft
            .FreeTickets.Where(ticket => !ticket.Revoked && !IsOver(ticket))
            .ToLookup(ticket => draft.Tickets.GetKey(ticket) with { TicketNumber = "" });
        return
        [
            .. draft
                .UnmatchedRows.Where(row => row.IsValid && includesRow(row))
                .Where(row => row.Key is not { Name: "", Email: "" })
                .GroupBy(row => row.Key with { TicketNumber = "" })
                .SelectMany(same =>
                    same.Zip(tickets[same.Key], (row, ticket) => row.Match(ticket, MatchEvidence.Answer))
                )
                .Where(row => row.SessionId != row.Ticket!.SessionId && !Likeness.IsOtherPurchase(row))
                .OrderBy(row => row.Line),
        ];

        bool IsOver(CertificateInfo ticket) =>
            ticket.SessionId is { } id && known.Sessions.GetValueOrDefault(id)?.End <= known.Now;
    }
}
