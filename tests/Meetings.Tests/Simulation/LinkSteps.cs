using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>How a person gets a link.</summary>
internal enum Delivery
{
    ByEmail,
    ByHand,
}

/// <summary>A step about the newest active link of a person.</summary>
internal abstract record LinkStep(Topic Topic, Person Person) : MeetingStep(Topic)
{
    protected sealed override bool IsPossible(CentreWorld world, Booking booking) =>
        world.GetActiveLinks(Topic, Person).LastOrDefault() is { } link && IsPossible(world, link);

    protected sealed override Task<Outcome> RunAsync(CentreWorld world, Booking booking) =>
        RunAsync(world, booking, world.GetActiveLinks(Topic, Person).Last());

    protected virtual bool IsPossible(CentreWorld world, HeldLink link) => true;

    protected abstract Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link);
}

/// <summary>An organiser gives a person a link, which replaces a revoked one with the same ID.</summary>
[Step(StepAttribute.Basics, "POST /api/meetings/{id}/links", "POST /bbb/{slug}/meeting/{guid}/links", Weight = 40)]
internal sealed record Invite(Topic Topic, Person Person, bool ViaPasserelle, Delivery Delivery) : MeetingStep(Topic)
{
    private bool SendsEmail => Delivery is Delivery.ByEmail;

    protected override bool IsPossible(CentreWorld world, Booking booking)
    {
        var isNew = !world.GetActiveLinks(Topic).Any(link => link.Id == Person.GetId());
        var isUsual = SendsEmail ? Person is not Person.Cleo : Person is Person.Cleo or Person.Ada;
        return isNew && isUsual && (booking.IsOpen || Person is Person.Otto);
    }

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var period = AdmissionInvariants.GetOwnPeriod(booking, Person);
        var body = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["id"] = Person.GetId(),
            ["name"] = Person.GetName(),
            ["email"] = Person.GetEmail(),
            ["user"] = Person.GetUser(),
            ["role"] = Person.IsGuest() ? "user" : "agent",
            ["use"] = Person is Person.Bob ? "single" : "multi",
            ["invite"] = SendsEmail,
            [ViaPasserelle ? "not_before" : "notBefore"] = period?.From,
            [ViaPasserelle ? "not_after" : "notAfter"] = period?.Until,
        };
        var path = $"{booking.GetPath(ViaPasserelle)}/links";
        var reply = await world.Staff.PostAsync(path, body);

        // A portal that repeats its request must not bring an erased person back.
        var wasErased = world.Links.Exists(link =>
            link.Topic == Topic && link.Person == Person && link.Ending is Ending.Erased
        );
        var outcome = CentreWorld.Require(reply, isAllowed: booking.IsOpen && !wasErased);
        if (outcome is Outcome.Done)
        {
            var link = new HeldLink(Topic, Person, Person.GetId())
            {
                Request = () => world.Staff.PostAsync(path, body),
                EndsWithRole = world.CanHost(Person),
                InvitedAt = SendsEmail ? world.Now : null,
                AwaitsUrl = false,
            };
            link.Urls.Add((reply.Json["data"] ?? reply.Json).Text("url"));
            link.Announce();
            world.Links.Add(link);
            world.Announced.Add(Topic);
        }

        return outcome;
    }
}

/// <summary>A portal sends the request for a link again, however much has happened since.</summary>
[Step("guests", Weight = 8)]
internal sealed record InviteAgain(Topic Topic, Person Person) : LinkStep(Topic, Person)
{
    protected override bool IsPossible(CentreWorld world, HeldLink link) => link.Request is not null;

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link)
    {
        var outcome = CentreWorld.Require(await link.Request!(), isAllowed: booking.IsOpen);
        return outcome is Outcome.Done ? Outcome.NoEffect : outcome;
    }
}

/// <summary>An organiser emails an invitation again, with a double click. A used link is replaced.</summary>
[Step(
    "guests",
    "POST /api/meetings/{id}/links/{linkId}/invitation",
    "POST /bbb/{slug}/meeting/{guid}/links/{id}/invitation",
    Weight = 20,
    IsIdempotent = false
)]
internal sealed record Resend(Topic Topic, Person Person, bool ViaPasserelle) : LinkStep(Topic, Person)
{
    protected override bool IsPossible(CentreWorld world, HeldLink link) => !link.IsOwn && Person is not Person.Cleo;

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link)
    {
        var path = $"{booking.GetPath(ViaPasserelle)}/links/{link.Id}/invitation";
        var sent = world.Mail.All.Count;
        CentreWorld.Require(await world.Staff.PostAsync(path, new { }), isAllowed: booking.IsOpen);
        if (
            CentreWorld.Require(await world.Staff.PostAsync(path, new { }), isAllowed: booking.IsOpen)
            is Outcome.Refused
        )
        {
            return Outcome.Refused;
        }

        if (!link.IsSpent && world.Now < link.InvitedAt?.AddMinutes(1))
        {
            return Outcome.NoEffect;
        }

        link.InvitedAt = world.Now;
        link.RenewIfSpent();
        link.Announce();
        world.Announced.Add(Topic);
        world.Expect(() =>
            Invariant.Holds(
                "messages: an invitation is sent again once",
                world.Mail.IsDown || world.Mail.All.Count == sent + 1,
                $"{world.Mail.All.Count - sent} emails"
            )
        );
        return Outcome.Done;
    }
}

/// <summary>How an organiser revokes a link.</summary>
internal enum Revocation
{
    WithNotice,
    ByPasserelle,
    Silently,
}

/// <summary>An organiser revokes a link.</summary>
[Step(
    StepAttribute.Basics,
    "DELETE /api/meetings/{id}/links/{linkId}",
    "DELETE /bbb/{slug}/meeting/{guid}/links/{id}",
    Weight = 14
)]
internal sealed record Revoke(Topic Topic, Person Person, Revocation Revocation) : LinkStep(Topic, Person)
{
    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link)
    {
        var query = Revocation is Revocation.Silently ? "?notify=false" : "";
        var path = booking.GetPath(Revocation is Revocation.ByPasserelle);
        var reply = await world.Staff.DeleteAsync($"{path}/links/{Uri.EscapeDataString(link.Id)}{query}");
        link.End(Ending.Revoked, world.Now, isAnnounced: Revocation is not Revocation.Silently);
        world.Announced.Add(Topic);
        return CentreWorld.Require(reply, isAllowed: true);
    }
}
