using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Checks the places that tickets take outside a session of their own, ticket by ticket.</summary>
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
        var dates = await world
            .Get<RegisterReader>()
            .LoadRulesAsync(FairWorld.Slug, rules, Register.AllDays, CancellationToken.None);
        var taken = new List<Guid>();
        var current = world.Views.Tickets.GroupBy(ticket => ticket.Chain).Select(chain => Guid.Parse(chain.Last().Id));
        foreach (
            var attendee in await world
                .Get<AttendanceStore>()
                .FindAsync(FairWorld.Slug, current, CancellationToken.None)
        )
        {
            var ticket = attendee.Certificate;
            var held = sessions.Where(session => Expectation.Of(ticket).HoldsPlaceAt(session, rules));
            var entered = attendee
                .History.GetEntries(ticket.Id)
                .Select(entry => dates.GetDate(entry.Scan.Time, ticket.SessionId, entry.SessionId).Session)
                .OfType<EventSession>()
                .Where(session => !session.IsCalledOff);
            taken.AddRange(held.Union(entered).Select(session => session.Id).Where(id => id != ticket.SessionId));
        }

        foreach (var session in world.Views.Sessions)
        {
            Invariant.Agree(
                "check-in: a ticket takes one place in each other session where it holds one or has entered",
                $"{session}",
                ("the session", session.WithoutSession),
                ("the tickets", taken.Count(id => $"{id}" == session.Id))
            );
        }
    }
}
