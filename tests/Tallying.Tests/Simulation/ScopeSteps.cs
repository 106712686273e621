using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Staff add an attendee whose ticket is for every session, or for any.</summary>
[Step("sessions", "PUT /api/campaigns/{slug}/certificates/{certificateId}", Weight = 12, IsIdempotent = false)]
internal sealed record AddRegular(Person Person, bool ForEvery) : PersonalStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => world.Setup.HasSessions;

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var ticket = new
        {
            data = new { name = Person.GetName() },
            metadata = new { email = Person.GetEmail() },
            type = "guest",
            sessions = ForEvery ? "every" : "any",
        };
        world.Places.MayOverbook = ForEvery;
        return (await world.Staff.PutAsync($"{FairWorld.Event}/certificates/{Guid.NewGuid()}", ticket)).Outcome;
    }
}

/// <summary>Staff turn a ticket into one for every session, or for any.</summary>
[Step("edits", "PATCH /api/campaigns/{slug}/certificates/{certificateId}", Weight = 12)]
internal sealed record ChooseScope(Person Person, bool ForEvery) : TicketStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) => world.Setup.HasSessions && base.IsPossibleIn(world);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var sessions = ForEvery ? "every" : "any";

        // A ticket for any session fills a place too, if its holder has entered.
        world.Places.MayOverbook = true;
        return Expect(world, await world.Staff.PatchAsync(url, new { sessions }), ticket, current =>
            current.Page.Text("sessions") == sessions
            && current.SessionId.Length == 0
            && (ticket.SessionId.Length == 0 || current.ValidUntil is null)
        );
    }
}
