using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>What one command does to the sessions.</summary>
internal enum Announcement
{
    Move,
    CallOff,
    CallOffWithLater,
}

/// <summary>Staff change sessions, and choose whether the holders of tickets for all dates get the email.</summary>
[Step(
    "sessions",
    "PATCH /api/campaigns/{slug}/sessions/{id}",
    "POST /api/campaigns/{slug}/sessions/call-off",
    Weight = 12
)]
internal sealed record Announce(Slot Slot, Announcement Announcement, bool ToAllDates) : SessionStep(Slot)
{
    protected override bool IsPossibleIn(FairWorld world) => world.Setup.HasSessions && base.IsPossibleIn(world);

    protected override async Task<Outcome> ActAsync(FairWorld world, SessionView session, string url)
    {
        var ids = Enum.GetValues<Slot>()
            .Where(slot => slot == Slot || (slot > Slot && Announcement is Announcement.CallOffWithLater))
            .Select(slot => world.FindUpcoming(slot)?.Id)
            .OfType<string>()
            .ToList();
        var reachable = world
            .Views.LiveTickets.Where(ticket => ticket is { IsUsable: true, Recipient.Length: > 0 })
            .ToList();

        // An email that still waits from an earlier step would be counted too.
        var isCountable = !world.Mail.IsDown && !world.Installation.WasRestored;
        var earlierCount = world.Mail.All.Count;
        var reply = await SendAsync(world, session, url, ids);
        if (reply.IsSuccess && isCountable)
        {
            world.Expect(() => CheckEmails(world, [.. world.Mail.All.Skip(earlierCount)], reachable, ids));
        }

        return reply.Outcome;
    }

    private static bool IsNotice(Email email) =>
        email.Subject.StartsWith("Called off", StringComparison.Ordinal)
        || email.Subject.StartsWith("New date", StringComparison.Ordinal);

    private Task<Reply> SendAsync(FairWorld world, SessionView session, string url, List<string> ids)
    {
        if (Announcement is Announcement.Move)
        {
            world.Doors.FormerEnds.Add(session.Times.Until.AddMinutes(15));
            return world.Staff.PatchAsync(
                url,
                new { start = session.Times.From.AddHours(1), notifyNotChosen = ToAllDates }
            );
        }

        world.Decisions.About(
            world.Views.LiveTickets.Where(ticket => ids.Contains(ticket.SessionId)).Select(ticket => $"{ticket.Owner}")
        );
        return world.Staff.PostAsync(
            $"{FairWorld.Event}/sessions/call-off",
            new { sessionIds = ids, notifyNotChosen = ToAllDates }
        );
    }

    private void CheckEmails(FairWorld world, List<Email> emails, List<TicketView> tickets, List<string> ids)
    {
        var notices = emails.Where(IsNotice).ToLookup(email => email.To, StringComparer.Ordinal);
        foreach (var ticket in tickets)
        {
            var isForAllDates = ticket is { SessionId: "", ValidUntil: null };
            var isExpected =
                ids.Contains(ticket.SessionId)
                || (isForAllDates && ToAllDates && ticket.Page.Text("sessions") is not "any");
            var own = notices[ticket.Recipient].ToList();
            Invariant.Holds(
                "messages: everyone who is expected at a changed session is told once",
                isExpected ? own.Count == 1 : own.Count <= 1,
                $"{ticket}\n{string.Join('\n', own)}"
            );
            Invariant.Holds(
                "bystanders: a ticket for all dates outlasts a change of sessions",
                !isForAllDates || world.Views.FindTicket(ticket.Id) is { IsUsable: true },
                $"{ticket}"
            );
        }
    }
}
