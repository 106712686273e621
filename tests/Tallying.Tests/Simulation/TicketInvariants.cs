using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Checks that the views of a ticket agree, and that what was withdrawn stays so.</summary>
internal sealed class TicketInvariants(FairWorld world)
{
    private const string Views = "views: list, ticket, feed and door agree";

    private readonly HashSet<string> _revoked = [];
    private readonly Dictionary<int, bool> _blockedByImport = [];
    private readonly HashSet<string> _erased = [];

    public async Task CheckAsync(Step? step, Dictionary<string, string> facts)
    {
        var feed = await world.Public.GetJsonAsync($"/pointage/certificates?uuid={world.Doors.Offline}&cursor=");
        var items = (feed["data"] ?? feed).Items("certificates");
        foreach (var ticket in world.Views.Tickets)
        {
            CheckViews(ticket, items.FindLast(item => item.Text("certificate") == ticket.Id));
            CheckWithdrawals(ticket, step);
            Invariant.Holds(
                "withdrawals: an erased child gets no ticket",
                !world.WithErasedChild.Any(parent => ticket.Name == parent.GetChildName()),
                $"{ticket}"
            );
            facts[$"certificates of ticket {ticket.Chain}"] =
                $"{world.Views.Tickets.Count(other => other.Chain == ticket.Chain)}";
        }

        var twice = world.Views.LiveTickets.GroupBy(ticket => ticket.Chain).FirstOrDefault(chain => chain.Count() > 1);
        Invariant.Holds(
            "withdrawals: a ticket has one valid code",
            twice is null,
            string.Join('\n', twice ?? Enumerable.Empty<TicketView>())
        );

        var values = world.Views.LiveTickets.SelectMany(ListValues).ToDictionary();
        world.Decisions.Check(values, world.KeptByUndo.Contains);
        world.KeptByUndo.Clear();
        foreach (var (key, value) in values)
        {
            facts[$"{key}"] = value;
        }
    }

    private IEnumerable<KeyValuePair<ValueKey, string>> ListValues(TicketView ticket)
    {
        (string Field, string Value)[] values =
        [
            ("name", ticket.Name),
            ("recipient", ticket.Recipient),
            ("session", world.GetSessionName(ticket.SessionId)),
            ("scope", ticket.Page.Text("sessions")),
            ("type", ticket.Type),
            ("block", $"{ticket.IsBlocked}"),
            ("note", ticket.Page.Text("note")),
        ];
        return values.Select(value =>
            KeyValuePair.Create(new ValueKey($"{ticket.Owner}", $"{value.Field} of ticket {ticket.Chain}"), value.Value)
        );
    }

    private void CheckViews(TicketView ticket, JsonNode? feed)
    {
        Invariant.Holds(Views, feed is not null, $"The feed lacks {ticket}");
        Invariant.Agree(
            Views,
            $"{ticket} is revoked",
            ("the list", ticket.Line.Flag("revoked")),
            ("the ticket", ticket.IsRevoked),
            ("the feed", feed.Flag("revoked")),
            ("the door", ticket.Answer is "revoked")
        );
        if (ticket.IsRevoked)
        {
            return;
        }

        Invariant.Agree(
            Views,
            $"{ticket} is blocked",
            ("the list", ticket.Line.Flag("blocked")),
            ("the ticket", ticket.IsBlocked),
            ("the feed", feed.Flag("blocked")),
            ("the door", ticket.Answer is "blocked")
        );
        Invariant.Agree(
            Views,
            $"the session of {ticket}",
            ("the list", ticket.Line.Text("sessionId")),
            ("the ticket", ticket.SessionId),
            ("the feed", feed.Text("sessionId"))
        );
        Invariant.Agree(
            Views,
            $"the end of {ticket}",
            ("the ticket", ticket.ValidUntil),
            ("the feed", feed.Time("validityEnd"))
        );
        Invariant.Agree(
            Views,
            $"the note of {ticket}",
            ("the ticket", ticket.Page.Text("note")),
            ("the feed", feed.Text("note"))
        );
        Invariant.Agree(
            Views,
            $"the name of {ticket}",
            ("the ticket", ticket.Name),
            ("the feed", feed["data"]?.Text("name") ?? "")
        );
        Invariant.Holds(
            Views,
            ticket.Name.Length == 0 || ticket.Line.Text("name") == ticket.Name,
            $"{ticket} is for {ticket.Name}."
        );
        Invariant.Holds(
            Views,
            ticket.IsBlocked || ticket.Covers(world.Now) != (ticket.Answer is "early" or "expired"),
            $"{ticket} ends at {ticket.ValidUntil}."
        );

        if (world.Views.FindSession(ticket.SessionId) is { } session)
        {
            Invariant.Holds(
                "withdrawals: a call-off leaves no valid ticket",
                !session.IsCalledOff || ticket.ValidUntil <= world.Now,
                $"{ticket}"
            );
            var isInStep =
                ticket.Covers(session.Times.From)
                && !ticket.Covers(session.Times.From.AddMinutes(-61))
                && ticket.ValidUntil == session.Times.Until.AddMinutes(15);
            Invariant.Holds(
                "views: a ticket is valid for its session's times",
                session.Id.Length == 0 || isInStep,
                $"{ticket} ends at {ticket.ValidUntil}, in {session}"
            );
        }
    }

    private void CheckWithdrawals(TicketView ticket, Step? step)
    {
        Invariant.Holds(
            "withdrawals: a revoked code stays revoked",
            ticket.IsRevoked || !_revoked.Contains(ticket.Id),
            $"{ticket}"
        );
        Invariant.Holds(
            "withdrawals: an erased ticket stays erased",
            ticket.Page.Flag("erased") || !_erased.Contains(ticket.Id),
            $"{ticket}"
        );
        if (ticket.IsRevoked)
        {
            _revoked.Add(ticket.Id);
            _erased.UnionWith(ticket.Page.Flag("erased") ? [ticket.Id] : []);
            return;
        }

        if (world.Before.Tickets.FindLast(earlier => earlier.Chain == ticket.Chain) is { } before)
        {
            Invariant.Holds(
                "withdrawals: only staff bring a revoked ticket back",
                !before.IsRevoked || step is Replace or UndoImport,
                $"{ticket}"
            );
            Invariant.Holds(
                "withdrawals: only staff lift a block, or an import its own",
                ticket.IsBlocked
                    || !before.IsBlocked
                    || step is Unblock or UndoImport
                    || (step is Import && _blockedByImport.GetValueOrDefault(ticket.Chain)),
                $"{ticket}"
            );
            if (ticket.IsBlocked && !before.IsBlocked)
            {
                _blockedByImport[ticket.Chain] = step is Import or UndoImport;
            }
        }
    }
}
