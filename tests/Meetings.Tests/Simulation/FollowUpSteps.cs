using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>A step in which a guest answers on their personal page.</summary>
internal abstract record AnswerStep(Topic Topic, Person Person) : LinkStep(Topic, Person)
{
    protected static async Task<Outcome> AnswerAsync(CentreWorld world, Booking booking, HeldLink link, bool declines)
    {
        var reply = await world
            .Public.With("X-Meeting-Link", HeldLink.GetKey(link.Url))
            .SendAsync(declines ? HttpMethod.Post : HttpMethod.Delete, $"/api/meetings/{booking.Id}/decline");
        var isOffered = world.Setup.FollowsUp && link.Person.IsGuest() && !link.IsSpent;
        var outcome = CentreWorld.Require(reply, isAllowed: isOffered && booking.IsOpen && world.Now < booking.Start);
        if (outcome is not Outcome.Done)
        {
            return outcome;
        }

        var isChange = link.Answer.IsDeclined != declines;
        link.Answer.Give(world, link.Topic, declines);
        return isChange ? Outcome.Done : Outcome.NoEffect;
    }
}

/// <summary>A guest presses "I cannot come". A host has no such button.</summary>
[Step(StepAttribute.Basics, "POST /api/meetings/{guid}/decline", Weight = 25)]
internal sealed record Decline(Topic Topic, Person Person) : AnswerStep(Topic, Person)
{
    protected override bool IsPossible(CentreWorld world, HeldLink link) =>
        world.Setup.FollowsUp ? !Person.IsStaff() : Person is Person.Bob;

    protected override Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link) =>
        AnswerAsync(world, booking, link, declines: true);
}

/// <summary>A guest who has declined can come after all.</summary>
[Step(StepAttribute.Basics, "DELETE /api/meetings/{guid}/decline", Weight = 15)]
internal sealed record TakeBack(Topic Topic, Person Person) : AnswerStep(Topic, Person)
{
    protected override bool IsPossible(CentreWorld world, HeldLink link) => link.Answer.IsDeclined;

    protected override Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link) =>
        AnswerAsync(world, booking, link, declines: false);
}

/// <summary>A guest presses the button eleven times.</summary>
[Step("guests", Weight = 5, IsIdempotent = false)]
internal sealed record Waver(Topic Topic, Person Person) : AnswerStep(Topic, Person)
{
    protected override bool IsPossible(CentreWorld world, HeldLink link) => world.Setup.FollowsUp && Person.IsGuest();

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link)
    {
        var sent = world.Mail.All.Count;
        var outcome = Outcome.Done;
        for (var press = 0; press < 11 && outcome is Outcome.Done; press++)
        {
            outcome = await AnswerAsync(world, booking, link, !link.Answer.IsDeclined);
            await world.SettleAsync();
        }

        var counts = world.Mail.All.Skip(sent).CountBy(email => email.To).ToList();
        Invariant.Holds(
            "declines: a wavering guest floods no inbox",
            counts.TrueForAll(count => count.Value <= 4),
            string.Join(", ", counts)
        );
        return outcome;
    }
}

/// <summary>An organiser cancels a meeting, and says why.</summary>
[Step("closing", Weight = 6)]
internal sealed record CancelWithReason(Topic Topic) : MeetingStep(Topic)
{
    private const string Reason = "The adviser is ill.";

    protected override bool IsPossible(CentreWorld world, Booking booking) => booking.IsOpen && !world.IsPartnerFailing;

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var links = world.GetActiveLinks(Topic).ToList();
        var sent = world.Mail.All.Count;
        (await world.Staff.PostAsync($"{booking.GetPath()}/cancel", new { reason = Reason })).Required();
        world.Close(booking, BookingState.Cancelled, cancelsInvitations: true);
        var formerLinks = world.Links.Where(link => link.Topic == Topic && link.EndedAt < world.StepBeganAt);
        foreach (var link in formerLinks)
        {
            var page = await OpenPageAsync(world, booking, link);
            Invariant.Holds("cancellations: a former guest does not learn the reason", !HasReason(page), $"{link}");
        }

        foreach (var link in links.Where(link => !link.IsSpent && world.Now < booking.End))
        {
            var page = await OpenPageAsync(world, booking, link);
            Invariant.Holds("cancellations: a participant learns the reason", HasReason(page), $"{link}: {page}");
        }

        if (!world.Mail.IsDown && world.RestoredAt is null)
        {
            world.Expect(() => links.FindAll(link => link.InvitedAt is not null).ForEach(CheckEmail));
        }

        return Outcome.Done;

        void CheckEmail(HeldLink link) =>
            Invariant.Holds(
                "cancellations: a participant learns the reason",
                world.Mail.All.Skip(sent).Any(email => email.To == link.Person.GetEmail() && HasReason(email.Text)),
                $"{link}"
            );
    }

    private static bool HasReason(string text) => text.Contains(Reason, StringComparison.Ordinal);

    private static async Task<string> OpenPageAsync(CentreWorld world, Booking booking, HeldLink link)
    {
        var visitor = world.Public.With("X-Meeting-Link", HeldLink.GetKey(link.Url));
        return (await visitor.GetAsync($"/api/meetings/{booking.Id}/lobby")).Text;
    }
}
