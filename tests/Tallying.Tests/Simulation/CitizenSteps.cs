using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>A step that a person takes, or that staff take about one.</summary>
internal abstract record PersonalStep(Person Person) : Step<FairWorld>
{
    protected sealed override Task<Outcome> RunInAsync(FairWorld world)
    {
        world.Decisions.About(Person);
        world.Inboxes.Erased.Remove(Person);
        return ActAsync(world);
    }

    protected abstract Task<Outcome> ActAsync(FairWorld world);

    /// <summary>Presses a button on the page of a link. Returns null if the page has no such button.</summary>
    protected static async Task<Reply?> PressAsync(FairWorld world, string link, params string[] labels)
    {
        var visitor = world.NewVisitor();
        var page = await visitor.GetAsync(link);
        var form = page.Html.Forms.FirstOrDefault(form =>
            labels.Contains(form.QuerySelector("button")?.TextContent.Trim())
        );
        return form is null ? null : await visitor.PostFormAsync(form.GetAttribute("action")!);
    }

    protected int CountTickets(FairViews views) => views.LiveTickets.Count(ticket => ticket.Owner == Person);
}

/// <summary>For whom a person asks for places.</summary>
internal enum Party
{
    Alone,
    WithChild,
    WithCompanion,
}

/// <summary>A person fills in the public form, and does not yet open the email.</summary>
[Step("sign-up", "POST /events/{slug}", Weight = 15)]
internal sealed record SendForm(Person Person, Slot Slot, Party Party, bool AndNext) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => world.FindUpcoming(Slot) is not null;

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        world.WithErasedChild.ExceptWith(Party is Party.WithChild ? [Person] : []);
        var next = AndNext ? world.FindUpcoming((Slot)(((int)Slot + 1) % 3)) : null;
        var sessions = new[] { world.FindSession(Slot), next }.OfType<SessionView>().ToList();
        world.WithCompanion.UnionWith(
            Party is Party.WithCompanion ? sessions.Select(session => ((Person?)Person, session.Id)) : []
        );
        sessions.RemoveAll(session => session.Id.Length == 0);
        var reply = await world
            .NewVisitor()
            .PostFormAsync(
                $"/events/{FairWorld.Slug}",
                [
                    ("name", Person.GetName()),
                    ("email", Person.GetEmail()),
                    ("places", Party is Party.Alone ? "1" : "2"),
                    ("name2", Party is Party.WithChild ? Person.GetChildName() : ""),
                    ("nonce", $"{Guid.NewGuid()}"),
                    .. sessions.Select(session => ("session", session.Id)),
                ]
            );
        Invariant.Holds(
            "withdrawals: an unpublished page takes no sign-up",
            world.Views.IsPublished || !reply.IsSuccess,
            $"{reply}"
        );
        return reply.Outcome;
    }
}

/// <summary>A person confirms with the link of the latest request.</summary>
[Step("sign-up", "POST /events/{slug}/sign-ups/{token}", Weight = 25)]
internal sealed record Confirm(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.ListSignUps(Person, "held", "unconfirmed").Any()
        && world.Inboxes.ListSignUpLinks(Person, Inboxes.Confirmation).Any();

    /// <remarks>A refusal can release the hold.</remarks>
    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var reply = await world
            .NewVisitor()
            .PostFormAsync(world.Inboxes.ListSignUpLinks(Person, Inboxes.Confirmation).Last());
        return reply.IsSuccess ? Outcome.Done : Outcome.Failed;
    }
}

/// <summary>
/// A person fills in the form and confirms at once, which gives tickets or a place on the waiting list.
/// </summary>
[Step(StepAttribute.Basics, Weight = 35)]
internal sealed record Book(Person Person, Slot Slot, Party Party, bool AndNext) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.FindUpcoming(Slot) is not null && world.Views.IsPublished;

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var before = world.Views;
        var session = world.FindSession(Slot)!;
        var requests = world.Inboxes.ListSignUpLinks(Person, Inboxes.Confirmation).Count();
        if (await new SendForm(Person, Slot, Party, AndNext).RunAsync(world) is not Outcome.Done)
        {
            return Outcome.Refused;
        }

        // The email may be delayed by an outage, or be beyond the address's share of the day.
        await world.SettleAsync();
        if (world.Inboxes.ListSignUpLinks(Person, Inboxes.Confirmation).Count() == requests)
        {
            return Outcome.Failed;
        }

        var outcome = await new Confirm(Person).RunAsync(world);
        var isNewcomer =
            !before.Tickets.Exists(ticket => ticket.Owner == Person)
            && !before.SignUps.Exists(signUp => signUp.Owner == Person);
        var places = Party is Party.Alone ? 1 : 2;
        if (
            isNewcomer
            && session.Free >= places
            && session.Waiting == 0
            && world.Now + World.Margin < session.Times.Until
        )
        {
            world.Expect(() =>
            {
                var own = world
                    .Views.LiveTickets.Where(ticket => ticket.Owner == Person && ticket.SessionId == session.Id)
                    .ToList();
                Invariant.Holds(
                    "check-in: a free place can be booked",
                    own.Count == places,
                    $"{Person} has {own.Count} tickets for {session}"
                );
                Invariant.Holds(
                    "messages: a booking's tickets are emailed",
                    own.TrueForAll(ticket => world.Inboxes.TicketLinks.ContainsKey(ticket.Id)),
                    string.Join('\n', own)
                );
            });
        }

        return outcome;
    }
}

/// <summary>A person accepts the place that was offered by email.</summary>
[Step(StepAttribute.Basics, "POST /events/{slug}/sign-ups/{token}", Weight = 80)]
internal sealed record AcceptOffer(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.IsPublished
        && !world.Mail.IsDown
        && world.Views.ListSignUps(Person, "offered").Any(offer => offer.Line.Time("expiresAt") > world.Now)
        && world.Inboxes.ListSignUpLinks(Person, Inboxes.Offer).Any();

    /// <remarks>
    /// A replacement ends the links of an address, and sends a new one. The latest link therefore counts.
    /// </remarks>
    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var before = world.Views;
        var own = before.LiveTickets.Where(ticket => ticket.Owner == Person).ToList();
        var reply = await PressAsync(world, world.Inboxes.ListSignUpLinks(Person).Last(), "Accept the offer");

        // Staff may have blocked the person, or issued a ticket, since the offer was made.
        var hasObstacle = own.Exists(ticket =>
            ticket.IsBlocked || before.ListSignUps(Person, "offered").Any(offer => offer.SessionId == ticket.SessionId)
        );
        world.Expect(() =>
            Invariant.Holds(
                "check-in: an offer can be accepted",
                hasObstacle || CountTickets(world.Views) > own.Count,
                $"{reply}"
            )
        );
        return reply is { IsSuccess: true } ? Outcome.Done : Outcome.Failed;
    }
}

/// <summary>A person leaves a waiting list, or declines an offer.</summary>
[Step("waiting list", "POST /events/{slug}/sign-ups/{token}/withdraw")]
internal sealed record LeaveList(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.ListSignUps(Person, "waiting", "offered").Any() && world.Inboxes.ListSignUpLinks(Person).Any();

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var before = world.Views;
        if (
            await PressAsync(
                world,
                world.Inboxes.ListSignUpLinks(Person).Last(),
                "Leave the waiting list",
                "Decline the offer"
            )
            is null
        )
        {
            return Outcome.Failed;
        }

        world.Expect(() =>
        {
            Invariant.Holds(
                "check-in: a person can leave the waiting list",
                world.Views.ListSignUps(Person, "waiting", "offered").Count()
                    < before.ListSignUps(Person, "waiting", "offered").Count(),
                string.Join('\n', world.Views.SignUps)
            );
            Invariant.Agree(
                "check-in: leaving the waiting list cancels no ticket",
                "tickets",
                ("before", CountTickets(before)),
                ("after", CountTickets(world.Views))
            );
        });
        return Outcome.Done;
    }
}

/// <summary>A person opens the first sign-up link of an address.</summary>
[Step("sign-up")]
internal sealed record OpenFirstLink(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => world.Inboxes.ListSignUpLinks(Person).Any();

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var link = world.Inboxes.ListSignUpLinks(Person).First();
        var page = await world.NewVisitor().GetAsync(link);
        foreach (var id in Inboxes.TicketLink.Matches(page.Text).Select(match => match.Groups["id"].Value))
        {
            var ticket = world.Views.FindTicket(id);
            Invariant.Holds(
                "messages: a sign-up link shows only valid tickets of its address",
                ticket is { IsUsable: true } && ticket.Recipient == Person.GetEmail(),
                $"{ticket}"
            );
        }

        return Outcome.Done;
    }
}

/// <summary>A person cancels a ticket on its page, perhaps with the link of a code that has been withdrawn.</summary>
[Step(StepAttribute.Basics, "POST /ticket/{campaign}/{uuid}/cancel", Weight = 12)]
internal sealed record Cancel(Person Person, bool WithOldLink) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        Find(world) is { } ticket
        && world.Inboxes.TicketLinks.ContainsKey(ticket.Id)
        && (world.SignedUpTickets.Contains(ticket.Chain) || WithOldLink);

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var ticket = Find(world)!;
        var count = CountTickets(world.Views);
        var reply = await world
            .NewVisitor()
            .PostFormAsync(world.Inboxes.TicketLinks[ticket.Id].Replace("?", "/cancel?", StringComparison.Ordinal));
        var mayCancel =
            ticket is { IsUsable: true, Recipient.Length: > 0 }
            && ticket.Line["firstEntry"] is null
            && world.Now < world.Views.FindSession(ticket.SessionId)?.Times.Until;
        Invariant.Holds(
            "check-in: a person can cancel an unused ticket of a sign-up",
            !mayCancel || reply.Status is HttpStatusCode.Found,
            $"{ticket}"
        );
        if (!ticket.IsUsable || reply.Status is not HttpStatusCode.Found)
        {
            return Outcome.Refused;
        }

        Invariant.Holds(
            "check-in: a person who has entered cannot give the place back",
            !world.Doors.Passages.Exists(passage => passage.Chain == ticket.Chain && !passage.IsExit),
            $"{ticket}"
        );
        world.Expect(() => world.CheckSeparately(() => world.Inboxes.CheckCancelled(ticket)));
        world.Expect(() =>
            Invariant.Holds(
                "check-in: a cancellation revokes its one ticket",
                world.Views.FindTicket(ticket.Id)!.IsRevoked && CountTickets(world.Views) == count - 1,
                $"{ticket}"
            )
        );
        return Outcome.Done;
    }

    private TicketView? Find(FairWorld world) =>
        WithOldLink ? world.FindRevokedTicket(Person) : world.FindTicket(Person);
}

/// <summary>A person asks for a lost ticket on the event's page.</summary>
[Step("emails", "POST /events/{slug}/lost-ticket", IsIdempotent = false)]
internal sealed record AskForResend(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.IsPublished && world.Views.Tickets.Exists(ticket => ticket.Owner == Person);

    protected override async Task<Outcome> ActAsync(FairWorld world) =>
        (
            await world
                .NewVisitor()
                .PostFormAsync($"/events/{FairWorld.Slug}/lost-ticket", ("email", Person.GetEmail()))
        ).Outcome;
}

/// <summary>A person adds a child with the latest link, which needs no new confirmation.</summary>
[Step("sign-up", "POST /events/{slug}/sign-ups/{token}/add")]
internal sealed record AddChild(Person Person, Slot Slot) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.FindUpcoming(Slot) is not null && world.Inboxes.ListSignUpLinks(Person).Any();

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var link = world.Inboxes.ListSignUpLinks(Person).Last().Replace("?", "/add?", StringComparison.Ordinal);
        world.WithErasedChild.Remove(Person);
        (string, string)[] session = world.Setup.HasSessions ? [("session", world.FindSession(Slot)!.Id)] : [];
        var reply = await world
            .NewVisitor()
            .PostFormAsync(link, [("name", Person.GetChildName()), ("nonce", $"{Guid.NewGuid()}"), .. session]);
        return reply.Outcome;
    }
}

/// <summary>A person cancels all tickets that the latest link offers to cancel.</summary>
[Step("sign-up", "POST /events/{slug}/sign-ups/{token}/cancel", Weight = 6)]
internal sealed record CancelAll(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.FindTicket(Person) is not null && world.Inboxes.ListSignUpLinks(Person).Any();

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var link = world.Inboxes.ListSignUpLinks(Person).Last().Replace("?", "/cancel?", StringComparison.Ordinal);
        var visitor = world.NewVisitor();
        var boxes = (await visitor.GetAsync(link)).Html.QuerySelectorAll("input[name=ticket]");
        if (boxes.Length == 0)
        {
            return Outcome.Refused;
        }

        // A refusal for one ticket does not keep the others.
        var reply = await visitor.PostFormAsync(link, boxes.Select(box => ("ticket", box.GetAttribute("value")!)));
        return reply.IsSuccess ? Outcome.Done : Outcome.Failed;
    }
}

/// <summary>A person moves the tickets of a date, or only the first, to another session with the latest link.</summary>
[Step("sign-up", "POST /events/{slug}/sign-ups/{token}/change-date/{sessionId}", Weight = 40)]
internal sealed record ChangeOwnDate(Person Person, Slot Slot, bool OnlyOne) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Setup.HasSessions
        && world.FindSession(Slot) is { } session
        && world.FindTicket(Person) is { SessionId.Length: > 0 } ticket
        && ticket.SessionId != session.Id
        && world.Inboxes.ListSignUpLinks(Person).Any();

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var before = world.Views;
        var from = world.FindTicket(Person)!.SessionId;
        var to = world.FindSession(Slot)!;
        var link = world
            .Inboxes.ListSignUpLinks(Person)
            .Last()
            .Replace("?", $"/change-date/{from}?", StringComparison.Ordinal);
        var visitor = world.NewVisitor();
        var boxes = (await visitor.GetAsync(link)).Html.QuerySelectorAll("input[name=ticket]");
        var chosen = boxes
            .Take(OnlyOne ? 1 : boxes.Length)
            .Select(box => ("ticket", box.GetAttribute("value")!))
            .ToList();
        if (chosen.Count == 0)
        {
            return Outcome.Refused;
        }

        var reply = await visitor.PostFormAsync(link, [("session", to.Id), .. chosen]);
        if (reply.Status is not HttpStatusCode.OK)
        {
            Invariant.Holds(
                "check-in: a date can be changed to a free place",
                !MustSucceed(world, from, to, chosen.Count),
                $"{reply}"
            );
            return Outcome.Refused;
        }

        Invariant.Holds("check-in: a date change takes only what a newcomer could", chosen.Count <= to.Free, $"{to}");
        world.Expect(() => CheckMoved(world, before, to, chosen.Count));
        return Outcome.Done;
    }

    private bool MustSucceed(FairWorld world, string from, SessionView to, int places) =>
        places <= to.Free
        && !to.IsCalledOff
        && world.Now + World.Margin < to.Times.Until
        && !world.Views.ListSignUps(Person, "waiting", "offered").Any()
        && !world.Inboxes.HasChangedDate(Person)
        && world
            .Views.LiveTickets.Where(ticket => ticket.Owner == Person)
            .All(ticket =>
                ticket.SessionId == from && ticket is { IsUsable: true, Type: "" } && ticket.Line["firstEntry"] is null
            );

    private void CheckMoved(FairWorld world, FairViews before, SessionView to, int places)
    {
        var own = before.LiveTickets.Where(ticket => ticket.Owner == Person).ToList();
        var pairs = own.ConvertAll(ticket => (Before: ticket, After: world.Views.FindTicket(ticket.Id)!));
        var moved = pairs.FindAll(pair => pair.Before.SessionId != pair.After.SessionId);
        Invariant.Holds(
            "check-in: a date change moves the chosen tickets, and keeps all with their names",
            moved.Count == places
                && moved.TrueForAll(pair => pair.After.SessionId == to.Id)
                && pairs.TrueForAll(pair => !pair.After.IsRevoked && pair.After.Name == pair.Before.Name)
                && CountTickets(world.Views) == own.Count,
            string.Join('\n', pairs)
        );
        foreach (var (former, current) in moved)
        {
            Invariant.Holds(
                "check-in: a person who has entered cannot give the place back",
                !world.Doors.Passages.Exists(passage => passage.Chain == former.Chain && !passage.IsExit),
                $"{former}"
            );
            world.Inboxes.CheckDateChanged(current, to);
        }
    }
}

/// <summary>A person books a session that is full.</summary>
[Step("waiting list", Weight = 40)]
internal sealed record JoinQueue(Person Person, Slot Slot, Party Party) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.IsPublished
        && world.FindUpcoming(Slot) is { Free: 0 } session
        && world.Now < session.Times.From
        && !world.Views.LiveTickets.Any(ticket => ticket.Owner == Person && ticket.SessionId == session.Id)
        && !world.Views.ListSignUps(Person, "waiting", "offered").Any(signUp => signUp.SessionId == session.Id);

    protected override Task<Outcome> ActAsync(FairWorld world) =>
        new Book(Person, Slot, Party, AndNext: false).RunAsync(world);
}

/// <summary>A person presses the button of an old request to confirm, long after it has been dealt with.</summary>
[Step("sign-up", "POST /events/{slug}/sign-ups/{token}")]
internal sealed record ConfirmAgain(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        !world.Views.ListSignUps(Person, "held", "unconfirmed", "offered").Any()
        && world.Inboxes.ListSignUpLinks(Person, Inboxes.Confirmation).Any();

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        await world.NewVisitor().PostFormAsync(world.Inboxes.ListSignUpLinks(Person, Inboxes.Confirmation).First());
        return Outcome.NoEffect;
    }
}

/// <summary>A person looks up a position with the link of the one notice about the waiting list.</summary>
[Step("waiting list", Weight = 15)]
internal sealed record LookAtQueue(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Inboxes.ListSignUpLinks(Person, Inboxes.Waiting).Count() == 1
        && !world.Views.Tickets.Exists(ticket => ticket.Owner == Person && ticket.IsRevoked)
        && !world.Mail.IsDown
        && Find(world) is not null;

    protected override Task<Outcome> ActAsync(FairWorld world) => LookAsync(world, world.Views.IsPublished);

    public async Task<Outcome> LookAsync(FairWorld world, bool areOffersMade)
    {
        var signUp = Find(world)!;
        var position = world.Views.Queue.FindAll(other => other.SessionId == signUp.SessionId).IndexOf(signUp) + 1;
        var page = await world.NewVisitor().GetAsync(world.Inboxes.ListSignUpLinks(Person, Inboxes.Waiting).Single());
        var text = page.Html.Body!.TextContent;
        Invariant.Holds(
            "messages: a sign-up link shows the position that staff see",
            text.Contains($"You are number {position} ", StringComparison.Ordinal),
            $"{position}: {text}"
        );
        Invariant.Agree(
            "messages: a person is told to expect an offer only while offers are made",
            text,
            ("the page", text.Contains("Watch your email", StringComparison.Ordinal)),
            ("staff", areOffersMade)
        );
        return Outcome.Done;
    }

    private SignUpView? Find(FairWorld world) =>
        world.Views.Queue.Find(signUp =>
            signUp.Owner == Person
            && world.Views.FindSession(signUp.SessionId) is { IsCalledOff: false } session
            && world.Now < session.Times.From
        );
}

/// <summary>Staff archive the event, and a waiting person looks. Staff undo it, as little else could follow.</summary>
[Step("waiting list", "PUT /api/campaigns/{slug}/archive", Weight = 6)]
internal sealed record LookWhileArchived(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => new LookAtQueue(Person).IsPossible(world);

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        (await world.Staff.PutAsync($"{FairWorld.Event}/archive", new { isArchived = true })).Required();
        await new LookAtQueue(Person).LookAsync(world, areOffersMade: false);
        return (await world.Staff.PutAsync($"{FairWorld.Event}/archive", new { isArchived = false }))
            .Required()
            .Outcome;
    }
}
