using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Who checks a person in.</summary>
internal enum Checker
{
    Scanner,
    Desk,
    Supervisor,
}

/// <summary>A person shows a code at the entrance. A supervisor waives a wrong time or a full room.</summary>
[Step(
    StepAttribute.Basics,
    "POST /pointage",
    "POST /api/campaigns/{slug}/certificates/{certificateId}/check-in",
    Weight = 30
)]
internal sealed record CheckIn(Person Person, Checker Checker, bool WithOldCode) : TicketStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        Find(world) is { } ticket
        && (ticket.Covers(world.Now) || Checker is Checker.Supervisor)
        && (!WithOldCode || Checker is Checker.Scanner);

    protected override TicketView? Find(FairWorld world) =>
        WithOldCode ? world.FindRevokedTicket(Person) : world.FindTicket(Person);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var passage = world.Doors.Create(ticket, isExit: false);
        var waived =
            Checker is Checker.Supervisor && ticket.Answer is ("early" or "expired" or "full") ? ticket.Answer : null;
        var answer =
            Checker is Checker.Desk
                ? (await world.Staff.PostAsync($"{url}/check-in", new { eventId = passage.Event }))
                    .Required()
                    .Json.Text("answer")
                : await world.Doors.SendAsync(world.Doors.Online, [passage], "ask", waived);
        if (waived is null)
        {
            Invariant.Agree(
                "views: the door says what staff were shown",
                $"{ticket}",
                ("the door", answer),
                ("staff", ticket.Answer)
            );
            CheckAnswer(world, ticket, answer);
        }

        if (answer is not "admitted")
        {
            return Outcome.Refused;
        }

        world.Doors.Passages.Add(passage);
        world.Doors.MayChangeTotalsOf(passage);
        return Outcome.Done;
    }

    private static void CheckAnswer(FairWorld world, TicketView ticket, string answer)
    {
        var last = world.Doors.FindLast(ticket);
        var isOnce = world.Setup.Entrance is Entrance.OnlyOnce;
        var isFull =
            world.Setup.Entrance is Entrance.EnforcedCapacity
            && world.Views.Tickets.Count(other => other.IsInside) >= Fair.Places;
        var mayEnter = ticket.IsUsable && ticket.Covers(world.Now) && !isFull;
        var hasEntered = world.Doors.Passages.Exists(passage => passage.Chain == ticket.Chain && !passage.IsExit);
        Invariant.Holds(
            "check-in: only a valid ticket gets in, within the rules",
            answer is not "admitted" || (mayEnter && !(isOnce && hasEntered)),
            $"{ticket}"
        );
        if (!mayEnter || (isOnce && hasEntered))
        {
            return;
        }

        Invariant.Holds(
            "check-in: a valid ticket of a person who is outside gets in",
            answer is "admitted" || last is { IsExit: false },
            $"{ticket}"
        );
        var hasNewDate =
            world.Setup.HasSessions
            && world.Views.Sessions.Exists(session =>
                last?.At < session.Times.From.AddHours(-12)
                && session.Times.From.AddHours(-1) <= world.Now
                && world.Now < session.Times.Until
            );
        world.CheckSeparately(() =>
            Invariant.Holds(
                "check-in: a ticket for all dates gets in on the next date",
                answer is "admitted" || ticket.SessionId.Length > 0 || !hasNewDate,
                $"{ticket}"
            )
        );
    }
}

/// <summary>A person who has entered shows the code at the exit.</summary>
[Step("doors", "POST /pointage", "POST /api/campaigns/{slug}/certificates/{certificateId}/check-out", Weight = 50)]
internal sealed record CheckOut(Person Person, bool AtDesk) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.LiveTickets.LastOrDefault(ticket =>
            ticket.Owner == Person && world.Doors.FindLast(ticket) is { IsExit: false }
        );

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var passage = world.Doors.Create(ticket, isExit: true);
        var answer = AtDesk
            ? (await world.Staff.PostAsync($"{url}/check-out", new { eventId = passage.Event }))
                .Required()
                .Json.Text("answer")
            : await world.Doors.SendAsync(world.Doors.Online, [passage], "ask");
        Invariant.Holds(
            "check-in: a person who is present can leave",
            answer is "left" || !ticket.IsInside,
            $"{answer}: {ticket}"
        );
        var entry = world.Doors.FindLast(ticket)!;
        var isRecent = !entry.IsCleared && world.Now - entry.At < TimeSpan.FromDays(1);
        world.CheckSeparately(() =>
            Invariant.Holds(
                "check-in: an exit within a day of an entry is an exit",
                answer is "left" || !isRecent,
                $"{answer}: {ticket}"
            )
        );
        // An exit that is answered "absent" was seen all the same.
        world.Doors.Passages.Add(passage);
        return Outcome.Done;
    }
}

/// <summary>Staff take a person who is not checked out off the roll.</summary>
[Step("doors", "POST /api/campaigns/{slug}/certificates/{certificateId}/clear-stay", Weight = 25)]
internal sealed record ClearStay(Person Person) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.LiveTickets.LastOrDefault(ticket => ticket.Owner == Person && ticket.Presence is "not-checked-out");

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        world.Doors.MarkCleared(ticket);
        return (await world.Staff.PostAsync($"{url}/clear-stay")).Required().Outcome;
    }
}

/// <summary>Staff undo a person's last entry or exit.</summary>
[Step("doors", "POST /api/campaigns/{slug}/certificates/{certificateId}/scans/{eventId}/undo", Weight = 25)]
internal sealed record UndoScan(Person Person) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.LiveTickets.LastOrDefault(ticket =>
            ticket.Owner == Person && world.Doors.FindLast(ticket) is not null
        );

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var passage = world.Doors.FindLast(ticket)!;
        var scans = await world.Staff.ListAsync($"{url}/scans");
        var times = scans
            .Where(line => line.Text("type") is "seen" or "exit")
            .Select(line => line.Time("time"))
            .ToList();
        Invariant.Holds(
            "views: an attendee's history is in the order of the scans",
            times.SequenceEqual(times.OrderDescending()),
            string.Join(", ", times)
        );
        var scan = scans.Find(line =>
            line.Flag("canUndo") && line.Time("time")!.Value.ToUnixTimeSeconds() == passage.At.ToUnixTimeSeconds()
        );
        Invariant.Holds(
            "views: an attendee's history has each passage",
            scan is not null,
            $"{passage} is not in {string.Join('\n', scans.Select(line => line.ToJsonString()))}"
        );
        (await world.Staff.PostAsync($"{url}/scans/{scan["eventId"]}/undo")).Required();
        world.Doors.Passages.Remove(passage);
        world.Doors.MayChangeTotalsOf(passage);
        return Outcome.Done;
    }
}

/// <summary>The offline scanner admits a ticket that is valid as far as it knows.</summary>
[Step("doors", Weight = 25)]
internal sealed record CheckInOffline(Person Person) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.FindTicket(Person) is { IsUsable: true } ticket
        && ticket.Covers(world.Now)
        && !world.Doors.Backlog.Exists(passage => passage.Chain == ticket.Chain)
            ? ticket
            : null;

    protected override Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        world.Doors.Backlog.Add(world.Doors.Create(ticket, isExit: false) with { WasOffline = true });
        return Task.FromResult(Outcome.NoEffect);
    }
}

/// <summary>The offline scanner finds a network.</summary>
[Step("doors", "POST /pointage", Weight = 20)]
internal sealed record Upload : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Doors.Backlog.Count > 0;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var doors = world.Doors;
        await doors.SendAsync(doors.Offline, doors.Backlog, "admitted");
        doors.HasUploadedRevoked |= doors.Backlog.Exists(passage =>
            world.Views.FindTicket(passage.Certificate) is not { IsRevoked: false }
        );
        doors.Passages.AddRange(doors.Backlog);
        doors.Backlog.ForEach(doors.MayChangeTotalsOf);
        doors.Backlog.Clear();

        // Places are counted from the tickets, so an entry that is reported late takes its place again.
        world.Places.MayOverbook = true;
        return Outcome.Done;
    }
}

/// <summary>The organiser opens the offline scanner's link on a computer, and scans nothing.</summary>
[Step("doors", "POST /pointage", Weight = 20)]
internal sealed record OpenLinkElsewhere : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Doors.Backlog.Count > 0;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        await world.Doors.SyncAsNewDeviceAsync();
        return Outcome.NoEffect;
    }
}

/// <summary>Staff empty the zone.</summary>
[Step("doors", "POST /api/campaigns/{slug}/check-out", Weight = 12)]
internal sealed record CheckEverybodyOut : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.Tickets.Exists(ticket => ticket.Presence is "present" or "not-checked-out");

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        foreach (var ticket in world.Views.Tickets.Where(ticket => ticket.Presence is "not-checked-out"))
        {
            world.Doors.MarkCleared(ticket);
        }

        world.Doors.Passages.AddRange(
            world
                .Views.Tickets.Where(ticket => ticket.IsInside)
                .Select(ticket => world.Doors.Create(ticket, isExit: true))
        );
        return (await world.Staff.PostAsync($"{FairWorld.Event}/check-out", new { zone = "main" })).Required().Outcome;
    }
}

/// <summary>A volunteer gives a person a ticket at the door, and has decided that there is room.</summary>
[Step("doors", "POST /pointage/walk-ins", Weight = 6)]
internal sealed record WalkIn(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.Sessions.Exists(session =>
            !session.IsCalledOff
            && world.Now < session.Times.Until
            && (world.Setup.HasSessions || session.Times.From.AddHours(-1) <= world.Now)
        );

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var names = Person.GetName().Split(' ');
        var walkIn = new
        {
            certificate = $"{Guid.NewGuid()}",
            firstName = names[0],
            surname = names[1],
            email = Person.GetEmail(),
        };
        var reply = await world.Public.PostAsync(
            $"/pointage/walk-ins?uuid={world.Doors.Online}",
            new { walkIns = new[] { walkIn } }
        );
        world.Places.MayOverbook = true;
        world.Expect(() =>
            Invariant.Holds(
                "check-in: a walk-in's ticket is valid now",
                world.Views.FindTicket(walkIn.certificate)?.Covers(world.StepBeganAt) is true,
                $"{reply}"
            )
        );
        world.Expect(() =>
        {
            var ticket = world.Views.FindTicket(walkIn.certificate)!;
            Invariant.Holds(
                "check-in: a walk-in between sessions is valid for 12 hours",
                !world.Setup.HasSessions || ticket.SessionId.Length > 0 || ticket.ValidUntil <= world.Now.AddHours(12),
                $"{ticket} ends at {ticket.ValidUntil}."
            );
        });
        return reply.Required().Outcome;
    }
}

/// <summary>A person whose ticket has ended returns, and the desk or a scanner tries to renew it.</summary>
[Step(
    "doors",
    "POST /pointage/walk-ins/renew",
    "POST /api/campaigns/{slug}/desk/walk-ins/{certificateId}/renew",
    Weight = 25
)]
internal sealed record ReturnToDoor(Person Person, bool AtDesk) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.LiveTickets.LastOrDefault(ticket => ticket.Owner == Person && ticket.ValidUntil <= world.Now);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var reply = AtDesk
            ? await world.Staff.PostAsync($"{FairWorld.Event}/desk/walk-ins/{ticket.Id}/renew")
            : await world.Public.PostAsync(
                $"/pointage/walk-ins/renew?uuid={world.Doors.Online}",
                new { certificate = ticket.Id }
            );
        if (!reply.IsSuccess)
        {
            return reply.Outcome;
        }

        var isRenewed = (AtDesk ? reply.Json : reply.Json["data"]!).Flag("renewed");
        var isWalkIn = ticket.Line["walkInReaderName"] is not null;
        Invariant.Holds(
            "check-in: only the ticket of a walk-in who is not blocked is renewed",
            !isRenewed || (isWalkIn && ticket.IsUsable),
            $"{ticket}"
        );
        var count = world.Views.Tickets.Count;
        world.Places.MayOverbook |= isRenewed;
        world.Expect(() =>
        {
            var current = world.Views.FindTicket(ticket.Id)!;
            Invariant.Holds(
                "check-in: a returning walk-in has the same ticket, which is valid now",
                !isRenewed || (current.Covers(world.StepBeganAt) && world.Views.Tickets.Count == count),
                $"{ticket} became {current}"
            );
        });
        return isRenewed ? Outcome.Done : Outcome.NoEffect;
    }
}

/// <summary>
/// Staff download the export, and a scanner its snapshot. These cost too much to be read after each step.
/// </summary>
[Step(StepAttribute.Basics, Weight = 10)]
internal sealed record Download : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Views.Tickets.Count > 0;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var export = Workbooks.ReadRows(
            (await world.Staff.GetAsync($"{FairWorld.Event}/attendance.csv?status=all")).Required().Body
        );
        var snapshot = (await world.Public.GetAsync($"/pointage/snapshot?uuid={world.Doors.Offline}")).Required().Text;
        var lines = snapshot.Split('\f', '\n').Select(line => line.Split('\t')).ToList();
        var changes = await world.Public.GetJsonAsync(
            $"/pointage/certificates?uuid={world.Doors.Offline}&cursor={JsonNode.Parse(lines[0][0])!["feedCursor"]}"
        );
        foreach (var ticket in world.Views.Tickets.Where(ticket => !ticket.Page.Flag("erased")))
        {
            var row = export.Find(cells => cells.Contains(ticket.Id));
            Invariant.Holds(
                "views: the export has each ticket",
                ticket.IsRevoked || row?.Contains(ticket.Name) is true || ticket.Name.Length == 0,
                $"{ticket}"
            );
            Invariant.Holds(
                "views: the export has each first entry",
                row is null || row[1].Length > 0 == (ticket.Line["firstEntry"] is not null),
                $"{ticket}"
            );

            var changed = changes["data"]!
                .Items("certificates")
                .FindLast(item => item.Text("certificate") == ticket.Id);
            var known = changed
                ?? (lines.Find(line => line[0] == ticket.Id) is [_, var json] ? JsonNode.Parse(json) : null);
            Invariant.Holds(
                "views: a new scanner knows each ticket that can still enter",
                known is not null || ticket.ValidUntil <= world.Now,
                $"{ticket}"
            );
            Invariant.Holds(
                "views: a new scanner knows what is withdrawn",
                known is null || (known.Flag("revoked") || known.Flag("blocked")) != ticket.IsUsable,
                $"{ticket}: {known}"
            );
        }

        return Outcome.NoEffect;
    }
}

/// <summary>Staff void all scans of the offline scanner.</summary>
[Step("doors", "POST /api/campaigns/{slug}/readers/{readerId}/void", Weight = 15)]
internal sealed record VoidScans : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Doors.Passages.Exists(passage => passage.WasOffline);

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var reader = (await world.Staff.ListAsync($"{FairWorld.Event}/readers")).Single(reader =>
            reader.Text("name") is "Back"
        );
        world.Doors.Passages.FindAll(passage => passage.WasOffline).ForEach(world.Doors.MayChangeTotalsOf);
        world.Doors.Passages.RemoveAll(passage => passage.WasOffline);
        return (await world.Staff.PostAsync($"{FairWorld.Event}/readers/{reader["id"]}/void", new { }))
            .Required()
            .Outcome;
    }
}

/// <summary>Time passes until the doors open for a person's ticket.</summary>
[Step("doors", Weight = 25, IsIdempotent = false)]
internal sealed record WaitForDoors(Person Person) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => FindOpening(world) > world.Now;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        await world.PassTimeAsync(FindOpening(world)!.Value);
        return Outcome.Done;
    }

    private DateTimeOffset? FindOpening(FairWorld world) => world.FindTicket(Person)?.Page.Time("validityStart");
}
