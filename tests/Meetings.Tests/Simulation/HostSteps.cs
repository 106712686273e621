using Actors.Api.Meetings;
using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>How a colleague stops being a host.</summary>
internal enum Departure
{
    LosesRole,
    IsDeactivated,
    RoleExpiresSoon,
}

/// <summary>Staff make a colleague the host of a meeting, beside or in place of another.</summary>
[Step("hosts", "HostService.AssignHostAsync", Weight = 20)]
internal sealed record AssignHost(Topic Topic, Person Person, bool Replaces) : MeetingStep(Topic)
{
    /// <summary>Notes what the product has promised by accepting a new host.</summary>
    public static void Acknowledge(CentreWorld world, Booking booking, Person host, MeetingHost? replaced)
    {
        var ending = world
            .GetActiveLinks(booking.Topic)
            .Where(link => link.Person.GetName() == replaced?.Name)
            .ToList();
        ending.ForEach(link => link.End(Ending.Revoked, world.Now, isAnnounced: true));
        world.Announced.Add(booking.Topic);
        if (replaced is not null)
        {
            booking.FormerHostUrls = booking.FormerHostUrls.Add(booking.HostUrl);
        }

        if (world.GetActiveLinks(booking.Topic, host).Any(link => !link.IsOwn))
        {
            return;
        }

        world.Links.Add(
            new(booking.Topic, host, world.Team[host].Id)
            {
                EndsWithRole = true,
                InvitedAt = world.Now,
                IsAnnounced = true,
            }
        );
        var guests = world
            .GetActiveLinks(booking.Topic)
            .Where(link => link.Person.IsGuest() && link.InvitedAt is not null)
            .ToList();
        var sent = world.ReadEmails;
        if (!world.Mail.IsDown && booking.End > world.Now + World.Margin)
        {
            world.Expect(() => guests.ForEach(CheckIsInformed));
        }

        void CheckIsInformed(HeldLink guest) =>
            Invariant.Holds(
                "messages: the guests learn who their new host is",
                world
                    .Mail.All.Skip(sent)
                    .Any(email =>
                        email.Links.Contains(guest.Url, StringComparer.Ordinal)
                        && email.Text.Contains(host.GetName(), StringComparison.Ordinal)
                    ),
                $"{guest}"
            );
    }

    protected override bool IsPossible(CentreWorld world, Booking booking) => Person.IsStaff() && booking.IsOpen;

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var hosts = world.Appointments.Single(row => $"{row.Meeting.Id}" == booking.Id).PersonalHosts;
        var replaced = hosts.FirstOrDefault(host =>
            Replaces
            && host.Name != Person.GetName()
            && world.GetActiveLinks(Topic).Any(link => link.Person.GetName() == host.Name)
        );
        var meeting = await world.Get<MeetingService>().GetAsync(new(Guid.Parse(booking.Id)));
        var outcome = await world.UseConsoleAsync<HostService>(service =>
            service.AssignHostAsync(world.Clerk, meeting, world.Team[Person].Id, replaced?.Link)
        );
        Invariant.Agree(
            "meetings: only the team can be chosen as hosts",
            $"{Person}",
            ("the history", world.CanHost(Person)),
            ("the answer", outcome is Outcome.Done)
        );
        if (outcome is Outcome.Done)
        {
            Acknowledge(world, booking, Person, replaced);
        }

        return outcome;
    }
}

/// <summary>Staff hand all meetings of one colleague over to the other.</summary>
[Step("hosts", "HostService.HandOverAsync", Weight = 20)]
internal sealed record HandOver(Person Person) : Step<CentreWorld>
{
    private Person StandIn => Person is Person.Hugo ? Person.Iris : Person.Hugo;

    protected override bool IsPossibleIn(CentreWorld world) =>
        Person.IsStaff()
        && world.CanHost(StandIn)
        && world.Links.Exists(link => link.Person == Person && link.IsActive);

    protected override async Task<Outcome> RunInAsync(CentreWorld world)
    {
        var period = new TimeWindow(world.Now, world.Now.AddDays(30));
        var plan = await world
            .Get<HostService>()
            .PreviewHandOverAsync(
                world.Clerk,
                world.Team[Person].Id,
                world.Team[StandIn].Id,
                period,
                World.Cancellation
            );
        foreach (var booking in world.Bookings.Values)
        {
            var candidate = plan.Candidates.SingleOrDefault(row => $"{row.Meeting.Id}" == booking.Id);
            var links = world
                .GetActiveLinks(booking.Topic, Person)
                .Where(_ => booking.IsOpen && booking.End > world.Now)
                .ToList();
            var isRight = candidate is null
                ? !links.Exists(link => link is { EndsWithRole: true, IsOwn: false })
                : links.Count > 0;
            Invariant.Holds(
                "views: a hand-over offers the host's remaining meetings",
                isRight,
                $"{booking.Topic} is offered: {candidate is not null}"
            );
            if (candidate is not null)
            {
                AssignHost.Acknowledge(world, booking, StandIn, plan.FindReplacedHost(candidate));
            }
        }

        var selected = plan.Candidates.Select(row => row.Meeting.Id).ToHashSet();
        return await world.UseConsoleAsync<HostService>(service => service.HandOverAsync(world.Clerk, plan, selected));
    }
}

/// <summary>A colleague who has no link selects "Join as the host" in the console, which creates one.</summary>
[Step("team", Weight = 10)]
internal sealed record TakeOwnLink(Topic Topic, Person Person) : MeetingStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) =>
        booking.IsOpen && world.CanHost(Person) && !world.GetActiveLinks(Topic, Person).Any();

    protected override Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var caller = world.Clerk with { Id = world.Team[Person].Id, Name = Person.GetName() };
        var request = new CreateLinkRequest(LinkDefinition.GetOwnHostId(caller.Name), caller.Name, Role: "agent");
        world.Links.Add(new(Topic, Person, request.Id) { EndsWithRole = true, IsOwn = true });
        return world.UseConsoleAsync<MeetingLinkService>(service =>
            service.AddLinkAsync(caller, new(Guid.Parse(booking.Id)), request, isOwn: true)
        );
    }
}

/// <summary>An administrator ends a colleague's access to meetings.</summary>
[Step("team", Weight = 20)]
internal sealed record Dismiss(Person Person, Departure Departure) : Step<CentreWorld>
{
    protected override bool IsPossibleIn(CentreWorld world) => world.CanHost(Person);

    protected override async Task<Outcome> RunInAsync(CentreWorld world)
    {
        var colleague = world.Team[Person];
        if (Departure is Departure.IsDeactivated)
        {
            world.Team[Person] = colleague with { DeactivatedAt = world.Now };
            world
                .Links.FindAll(link => link.Person == Person && link.IsActive)
                .ForEach(link => link.EndWithAccess(world.Now, world.Now));
            return (await world.Staff.PostAsync($"/api/staff/{colleague.Id}/deactivate")).Required().Outcome;
        }

        var endsAt = Departure is Departure.LosesRole ? world.Now : world.Now.AddMinutes(8);
        RoleAssignment[] roles = Departure is Departure.LosesRole ? [] : [new(MeetingHost.StaffRole, [], endsAt)];
        world.Team[Person] = colleague with { RoleEndsAt = endsAt };
        return (await world.Staff.PutAsync($"/api/staff/{colleague.Id}/roles", new { roles })).Required().Outcome;
    }
}

/// <summary>An administrator gives a colleague access again, which revives none of their links.</summary>
[Step("team", Weight = 30)]
internal sealed record Reinstate(Person Person) : Step<CentreWorld>
{
    protected override bool IsPossibleIn(CentreWorld world) => Person.IsStaff() && !world.CanHost(Person);

    protected override async Task<Outcome> RunInAsync(CentreWorld world)
    {
        // A mistake that is corrected within a minute may leave the links as they were (docs/reference/access.md).
        await world.PassTimeAsync(world.Now + World.Margin);

        var id = world.Team[Person].Id;
        RoleAssignment[] roles = [new(MeetingHost.StaffRole, [])];
        world.Team[Person] = new(id, DateTimeOffset.MaxValue);
        (await world.Staff.PostAsync($"/api/staff/{id}/reactivate")).Required();
        return (await world.Staff.PutAsync($"/api/staff/{id}/roles", new { roles })).Required().Outcome;
    }
}
