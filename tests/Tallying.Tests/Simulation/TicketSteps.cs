using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>A step of staff about the ticket that a person would use.</summary>
internal abstract record TicketStep(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => Find(world) is not null;

    protected sealed override Task<Outcome> ActAsync(FairWorld world)
    {
        var ticket = Find(world)!;
        return ActAsync(world, ticket, $"{FairWorld.Event}/certificates/{ticket.Id}");
    }

    protected abstract Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url);

    protected virtual TicketView? Find(FairWorld world) => world.FindTicket(Person);

    /// <summary>Expects the ticket's newest certificate to show an acknowledged change.</summary>
    protected static Outcome Expect(FairWorld world, Reply reply, TicketView ticket, Predicate<TicketView> showsChange)
    {
        if (reply.IsSuccess)
        {
            world.Decisions.Decide($"{ticket.Owner}", $"block of ticket {ticket.Chain}");
            world.Expect(() =>
            {
                var current = world.Views.Tickets.FindLast(other => other.Chain == ticket.Chain)!;
                Invariant.Holds(
                    "views: an acknowledged change of a ticket shows",
                    showsChange(current),
                    $"{ticket} became {current}"
                );
            });
        }

        return reply.Outcome;
    }
}

/// <summary>Staff add an attendee, and email the ticket.</summary>
[Step(
    StepAttribute.Basics,
    "PUT /api/campaigns/{slug}/certificates/{certificateId}",
    Weight = 12,
    IsIdempotent = false
)]
internal sealed record AddAttendee(Person Person, Slot Slot, bool ForAllDates, bool WithoutEmail) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.FindSession(Slot) is not null && (!ForAllDates || Slot is Slot.First);

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var id = Guid.NewGuid();
        var sessionId = ForAllDates ? "" : world.FindSession(Slot)!.Id;
        var ticket = new
        {
            data = new { name = Person.GetName() },
            metadata = new { email = Person.GetEmail() },
            type = "guest",
            sessionId,
        };
        var reply = await world.Staff.PutAsync($"{FairWorld.Event}/certificates/{id}", ticket);
        if (reply.IsSuccess && !WithoutEmail)
        {
            await world.Staff.PostAsync($"{FairWorld.Event}/mails/{id}", new { });
        }

        // The guide says that tickets which staff add can exceed the limit.
        world.Places.MayOverbook = true;
        return reply.Outcome;
    }
}

/// <summary>Staff revoke a ticket, alone or as a selection.</summary>
[Step(
    StepAttribute.Basics,
    "POST /api/campaigns/{slug}/certificates/{certificateId}/revoke",
    "POST /api/campaigns/{slug}/certificates/revoke",
    Weight = 15
)]
internal sealed record Revoke(Person Person, bool AsSelection) : TicketStep(Person)
{
    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var reply = AsSelection
            ? await world.Staff.PostAsync(
                $"{FairWorld.Event}/certificates/revoke",
                new { certificateIds = new[] { ticket.Id } }
            )
            : await world.Staff.PostAsync($"{url}/revoke");
        return Expect(world, reply.Required(), ticket, current => current.IsRevoked);
    }
}

/// <summary>Staff replace a lost or a revoked ticket.</summary>
[Step("holders", "POST /api/campaigns/{slug}/certificates/{certificateId}/replace", Weight = 30)]
internal sealed record Replace(Person Person, bool Revoked) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        Revoked ? world.FindRevokedTicket(Person) : world.FindTicket(Person);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var reply = await world.Staff.PostAsync($"{url}/replace");
        if (world.Views.Tickets.FindLast(other => other.Chain == ticket.Chain) != ticket)
        {
            return Outcome.NoEffect;
        }

        // Replacing a revoked ticket is a way to add one.
        world.Places.MayOverbook = Revoked;
        if (Revoked)
        {
            world.Inboxes.OnReissued(ticket);
        }

        return Expect(world, reply, ticket, current =>
            current.Id != ticket.Id
            && !current.IsRevoked
            && current.Page.Text("sessions") == ticket.Page.Text("sessions")
            && (current.Name, current.Recipient, current.SessionId, current.Type, current.Page.Text("note"))
                == (ticket.Name, ticket.Recipient, ticket.SessionId, ticket.Type, ticket.Page.Text("note"))
        );
    }
}

/// <summary>Staff give a ticket to another person.</summary>
[Step("holders", "POST /api/campaigns/{slug}/certificates/{certificateId}/transfer", Weight = 30)]
internal sealed record Transfer(Person Person, Person To) : TicketStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => Person != To && base.IsPossibleIn(world);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        world.Decisions.About(To);
        world.Inboxes.Erased.Remove(To);
        var reply = await world.Staff.PostAsync(
            $"{url}/transfer",
            new { data = new { name = To.GetName() }, metadata = new { email = To.GetEmail() } }
        );
        return Expect(world, reply, ticket, current =>
            current.Id != ticket.Id
            && current.Owner == To
            && current.Name == To.GetName()
            && current.Page.Text("sessions") == ticket.Page.Text("sessions")
            && (current.SessionId, current.Type) == (ticket.SessionId, ticket.Type)
        );
    }
}

/// <summary>Staff block a ticket.</summary>
[Step("edits", "PATCH /api/campaigns/{slug}/certificates/{certificateId}")]
internal sealed record Block(Person Person) : TicketStep(Person)
{
    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url) =>
        Expect(world, (await world.Staff.PatchAsync(url, new { blocked = true })).Required(), ticket, current =>
            current.IsBlocked
        );
}

/// <summary>Staff lift a block.</summary>
[Step("edits", "PATCH /api/campaigns/{slug}/certificates/{certificateId}")]
internal sealed record Unblock(Person Person) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.LiveTickets.LastOrDefault(ticket => ticket.Owner == Person && ticket.IsBlocked);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url) =>
        Expect(world, (await world.Staff.PatchAsync(url, new { blocked = false })).Required(), ticket, current =>
            !current.IsBlocked
        );
}

/// <summary>Staff add a note for the door.</summary>
[Step("edits", "PATCH /api/campaigns/{slug}/certificates/{certificateId}", Weight = 5)]
internal sealed record AddNote(Person Person) : TicketStep(Person)
{
    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url) =>
        Expect(
            world,
            (await world.Staff.PatchAsync(url, new { note = "Check the card" })).Required(),
            ticket,
            current => current.Page["note"] is not null
        );
}

/// <summary>Staff move a ticket to another session, whose free places they see.</summary>
[Step("edits", "PATCH /api/campaigns/{slug}/certificates/{certificateId}", Weight = 15)]
internal sealed record ChangeSession(Person Person, Slot Slot) : TicketStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Setup.HasSessions
        && world.FindSession(Slot) is { } session
        && Find(world) is { } ticket
        && ticket.SessionId != session.Id;

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var sessionId = world.FindSession(Slot)!.Id;
        world.Places.MayOverbook = true;
        return Expect(world, await world.Staff.PatchAsync(url, new { sessionId }), ticket, current =>
            current.SessionId == sessionId
        );
    }
}

/// <summary>Staff send a ticket again, perhaps to a corrected address.</summary>
[Step("emails", "POST /api/campaigns/{slug}/mails/{certificateId}", IsIdempotent = false)]
internal sealed record Resend(Person Person, bool ToNewAddress) : TicketStep(Person)
{
    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var count = world.Mail.All.Count;
        var email = ToNewAddress ? $"{Person}@example.net".ToLowerInvariant() : null;
        var reply = await world.Staff.PostAsync($"{FairWorld.Event}/mails/{ticket.Id}", new { email });
        return Expect(world, reply, ticket, _ =>
            world.Mail.IsDown || world.Mail.All.Skip(count).Any(sent => sent.To == (email ?? ticket.Recipient))
        );
    }
}

/// <summary>Staff email all tickets that have not been sent.</summary>
[Step("emails", "POST /api/campaigns/{slug}/mailing")]
internal sealed record SendTickets : Step<FairWorld>
{
    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var reply = await world.Staff.PostAsync(
            $"{FairWorld.Event}/mailing",
            new { subject = "Your ticket", text = "Hello {name}" }
        );
        if (reply.IsSuccess && !world.Mail.IsDown)
        {
            world.Expect(() =>
            {
                var unsent = world.Views.LiveTickets.Where(ticket =>
                    ticket.IsUsable
                    && ticket.Recipient.Length > 0
                    && !(ticket.ValidUntil <= world.Now)
                    && !world.Inboxes.TicketLinks.ContainsKey(ticket.Id)
                );
                Invariant.Holds(
                    "messages: a mailing reaches every valid ticket",
                    !unsent.Any(),
                    string.Join('\n', unsent)
                );
            });
        }

        return reply.Outcome;
    }
}

/// <summary>Staff write to all attendees, or to the waiting list.</summary>
[Step("emails", "PUT /api/campaigns/{slug}/messages/{id}")]
internal sealed record WriteToAll(bool Waiting) : Step<FairWorld>
{
    private const string Subject = "Bring a coat";

    protected override bool IsPossibleIn(FairWorld world) => !world.Mail.IsDown && ListAudience(world).Count > 0;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var count = world.Mail.All.Count;
        var audience = ListAudience(world);
        var message = new
        {
            message = new { subject = Subject, text = "It will rain." },
            audience = new { status = Waiting ? "waiting" : null },
        };
        var reply = (await world.Staff.PutAsync($"{FairWorld.Event}/messages/{Guid.NewGuid()}", message)).Required();
        world.Expect(() =>
        {
            var reached = world
                .Mail.All.Skip(count)
                .Where(email => email.Subject is Subject)
                .Select(email => email.To)
                .Order(StringComparer.Ordinal);
            Invariant.Agree(
                "messages: a message reaches each address of its audience once",
                "recipients",
                ("the list", string.Join(' ', audience)),
                ("the mail server", string.Join(' ', reached))
            );
        });
        return reply.Outcome;
    }

    private SortedSet<string> ListAudience(FairWorld world)
    {
        var addresses = Waiting
            ? world.Views.SignUps.Where(signUp => signUp.IsQueued).Select(signUp => signUp.Line.Text("email"))
            : world.Views.Tickets.Where(ticket => ticket.IsUsable).Select(ticket => ticket.Recipient);
        return new(addresses.Where(address => address.Length > 0), StringComparer.Ordinal);
    }
}

/// <summary>Staff give a waiting party its places out of turn.</summary>
[Step(StepAttribute.Basics, "POST /api/campaigns/{slug}/sign-ups/{id}/give-place", Weight = 8)]
internal sealed record GivePlace(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => Find(world) is not null;

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var signUp = Find(world)!;
        var before = CountOwn(world.Views);
        var reply = await world.Staff.PostAsync($"{FairWorld.Event}/sign-ups/{signUp.Id}/give-place");
        world.Places.MayOverbook = true;
        if (reply.IsSuccess)
        {
            world.Expect(() =>
                Invariant.Holds(
                    "check-in: a place that is given is a ticket",
                    CountTickets(world.Views) > 0,
                    $"{signUp}"
                )
            );
            world.Expect(() =>
                world.CheckSeparately(() =>
                    Invariant.Holds(
                        "check-in: a sign-up gives no name a second place",
                        before == 0 || CountOwn(world.Views) == before,
                        $"{signUp}"
                    )
                )
            );
        }

        return reply.Outcome;

        int CountOwn(FairViews views) =>
            views.LiveTickets.Count(ticket =>
                ticket.Recipient == signUp.Line.Text("email")
                && ticket.Name == signUp.Line.Text("name")
                && ticket.SessionId == signUp.SessionId
            );
    }

    private SignUpView? Find(FairWorld world) =>
        world
            .Views.ListSignUps(Person, "waiting", "offered")
            .MinBy(signUp => (signUp.Line.Time("createdAt"), world.SessionIds.IndexOf(signUp.SessionId)));
}

/// <summary>Staff take a person off the waiting lists.</summary>
[Step("waiting list", "DELETE /api/campaigns/{slug}/sign-ups/{id}", Weight = 5)]
internal sealed record RemoveSignUps(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.ListSignUps(Person, "waiting", "offered").Any();

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        foreach (var signUp in world.Views.ListSignUps(Person, "waiting", "offered"))
        {
            (await world.Staff.DeleteAsync($"{FairWorld.Event}/sign-ups/{signUp.Id}")).Required();
        }

        world.Expect(() =>
            Invariant.Holds(
                "views: a removed sign-up is not listed",
                !world.Views.ListSignUps(Person, "waiting", "offered").Any(),
                $"{Person}"
            )
        );
        return Outcome.Done;
    }
}

/// <summary>All of a person's records are erased on request.</summary>
[Step("holders", Weight = 8)]
internal sealed record Erase(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        (
            world.Views.Tickets.Exists(ticket => ticket.Recipient == Person.GetEmail())
            || world.Views.SignUps.Exists(signUp => signUp.Owner == Person)
        )
        && !world.Views.Tickets.Exists(ticket =>
            ticket.Owner == Person && ticket.Recipient.EndsWith(".net", StringComparison.Ordinal)
        );

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var outcome = await world.EraseAsync(Person.GetEmail());
        world.Inboxes.Erased.Add(Person);
        world.Expect(() =>
        {
            var left = world
                .Views.Tickets.Select(ticket => ticket.Page)
                .Concat(world.Views.SignUps.Select(signUp => signUp.Line))
                .Select(view => view.ToJsonString());
            Invariant.Holds(
                "withdrawals: an erasure leaves no address",
                !left.Any(view => view.Contains(Person.GetEmail(), StringComparison.Ordinal)),
                string.Join('\n', left)
            );
        });
        return outcome;
    }
}

/// <summary>A parent asks for a child's data to be erased. The parent's own places must stay.</summary>
[Step("holders", Weight = 12)]
internal sealed record EraseChild(Person Person) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.Views.Tickets.Exists(ticket => ticket.Name == Person.GetChildName())
        || world.Views.ListSignUps(Person, "held", "waiting", "offered").Any(signUp => signUp.Places > 1);

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var own = world.Views.LiveTickets.Where(ticket => ticket.Name == Person.GetName()).ToList();
        var queued = world.Views.Queue.FindAll(signUp => signUp.Line.Text("name") == Person.GetName());
        var outcome = await world.EraseAsync(Person.GetChildName());
        world.WithErasedChild.Add(Person);
        world.Expect(() =>
            Invariant.Holds(
                "bystanders: erasing a child leaves the parent's places",
                own.TrueForAll(ticket => world.Views.FindTicket(ticket.Id) is { IsRevoked: false })
                    && queued.TrueForAll(signUp => world.Views.SignUps.Exists(other => other.Id == signUp.Id)),
                string.Join('\n', own.Concat<object>(queued))
            )
        );
        return outcome;
    }
}

/// <summary>Staff correct the spelling of a name in its booking, which keeps the code.</summary>
[Step("edits", "POST /api/campaigns/{slug}/bookings", Weight = 6)]
internal sealed record CorrectName(Person Person) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.FindTicket(Person) is { Name.Length: > 0 } ticket && ticket.Page["booking"] is not null ? ticket : null;

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var name = $"{ticket.Name}e";
        var booking = new
        {
            reference = ticket.Page["booking"]!.Text("reference"),
            tickets = new[]
            {
                new
                {
                    id = ticket.Id,
                    name,
                    transfer = false,
                },
            },
        };
        var reply = await world.Staff.PostAsync($"{FairWorld.Event}/bookings", booking);
        return Expect(world, reply, ticket, current =>
            current.Id == ticket.Id && current.Name == name && current.Recipient == ticket.Recipient
        );
    }
}

/// <summary>Staff erase or delete one ticket, and leave the rest of its booking.</summary>
[Step(
    "holders",
    "POST /api/campaigns/{slug}/certificates/{certificateId}/erasure",
    "POST /api/campaigns/{slug}/certificates/delete",
    Weight = 6
)]
internal sealed record EraseTicket(Person Person, bool OnlyDeletes) : TicketStep(Person)
{
    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var others = world.Views.LiveTickets.Count() - 1;
        var reply = OnlyDeletes
            ? await world.Staff.PostAsync(
                $"{FairWorld.Event}/certificates/delete",
                new { certificateIds = new[] { ticket.Id } }
            )
            : await world.Staff.PostAsync($"{url}/erasure");
        world.Expect(() =>
        {
            Invariant.Holds(
                "withdrawals: an erased ticket is revoked and nameless",
                world.Views.FindTicket(ticket.Id) is null or { IsRevoked: true, Name: "" },
                $"{ticket}"
            );
            Invariant.Agree(
                "bystanders: erasing a ticket leaves the others",
                "tickets",
                ("before", others),
                ("after", world.Views.LiveTickets.Count())
            );
        });
        return reply.Required().Outcome;
    }
}

/// <summary>Staff send the tickets whose times have changed, and tell the waiting list.</summary>
[Step("sessions", "POST /api/campaigns/{slug}/mailing/outdated", "POST /api/campaigns/{slug}/move/notice", Weight = 6)]
internal sealed record AnnounceMove : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Doors.FormerEnds.Count > 0;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        await world.Staff.PostAsync($"{FairWorld.Event}/move/notice");
        await world.Staff.PostAsync($"{FairWorld.Event}/mailing/outdated");
        return Outcome.Done;
    }
}

/// <summary>Staff revoke a ticket for a session that has a waiting list.</summary>
[Step("waiting list", Weight = 40)]
internal sealed record FreePlace(Person Person) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.LiveTickets.LastOrDefault(ticket =>
            ticket.Owner == Person && world.Views.Queue.Exists(signUp => signUp.SessionId == ticket.SessionId)
        );

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url) =>
        (await world.Staff.PostAsync($"{url}/revoke")).Required().Outcome;
}

/// <summary>
/// A client sends the request that created a ticket again, after the ticket was withdrawn or passed on.
/// </summary>
[Step("holders", "PUT /api/campaigns/{slug}/certificates/{certificateId}", Weight = 6)]
internal sealed record CreateAgain(Person Person) : TicketStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.Tickets.FindLast(ticket => ticket.Owner == Person && ticket.IsRevoked);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        await world.Staff.PutAsync(
            url,
            new { data = new { name = Person.GetName() }, metadata = new { email = Person.GetEmail() } }
        );
        return Outcome.NoEffect;
    }
}
