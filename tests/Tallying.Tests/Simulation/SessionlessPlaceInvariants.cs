using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Checks the places that tickets without a session take, ticket by ticket (ADR 186).</summary>
internal static class SessionlessPlaceInvariants
{
    public static async Task CheckAsync(FairWorld world)
    {
        // A revoked ticket that an offline door admitted takes its place again.
        if (!world.Setup.HasSessions || world.Doors.HasUploadedRevoked)
        {
            return;
        }

        var rules = await world.Get<EntryRulesLookup>().GetCurrentAsync(FairWorld.Slug);
        var always = new TimeWindow(DateTimeOffset.UnixEpoch, DateTimeOffset.MaxValue);
        var sessions = await world
            .Get<EventSessionStore>()
            .ListAsync(FairWorld.Slug, always, EventSession.MaxPerCampaign, CancellationToken.None);
        var dates = new AttendanceRules(rules, sessions);
        var taken = new List<Guid>();
        var current = world.Views.Tickets.GroupBy(ticket => ticket.Chain).Select(chain => chain.Last());
        foreach (var ticket in current.Where(ticket => ticket.SessionId.Length == 0))
        {
            var stored = await world
                .Get<TicketStore>()
                .FindAsync(FairWorld.Slug, Guid.Parse(ticket.Id), CancellationToken.None);
            var held = sessions.Where(session => Expectation.Of(stored!).HoldsPlaceAt(session, rules));
            var entered = world
                .Doors.Passages.Where(passage => passage.Chain == ticket.Chain && !passage.IsExit)
                .Select(passage => dates.GetDate(passage.At, ticketSessionId: null).Session)
                .OfType<EventSession>();
            taken.AddRange(held.Union(entered).Select(session => session.Id));
        }

        foreach (var session in world.Views.Sessions)
        {
            Invariant.Agree(
                "check-in: a ticket without a session takes one place where it holds one or has entered",
                $"{session}",
                ("the session", session.WithoutSession),
                ("the tickets", taken.Count(id => $"{id}" == session.Id))
            );
        }
    }
}
