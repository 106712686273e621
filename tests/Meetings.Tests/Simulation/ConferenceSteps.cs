using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>How BigBlueButton fails.</summary>
internal enum Outage
{
    /// <summary>No server can be reached, but the conferences go on.</summary>
    Unreachable,

    /// <summary>The first server loses its conferences and stays down.</summary>
    Crashed,

    /// <summary>The first server loses its conferences and is back at once.</summary>
    Rebooted,
}

/// <summary>A step in which a person follows a link into the conference.</summary>
internal abstract record JoinStep(Topic Topic) : MeetingStep(Topic)
{
    protected static async Task<Outcome> JoinAsync(
        CentreWorld world,
        Booking booking,
        string url,
        string name,
        bool isGuest,
        Admission promise
    )
    {
        var reply = await world.NewVisitor().PostAsync(url);
        var isInDoubt = world.IsPartnerFailing && promise is not Admission.Refuses;
        Invariant.Holds(
            AdmissionInvariants.CurrentPeople,
            isInDoubt || reply.IsSuccess == (promise is Admission.Admits),
            $"{name}, {promise}: {reply}"
        );
        if (!reply.IsSuccess)
        {
            return reply.Outcome;
        }

        if (reply.Headers.TryGetValues("Set-Cookie", out var cookies))
        {
            world.Links.Find(link => link.Url == url)?.Cookie = cookies.First().Split(';')[0];
        }

        // The fake remembers one user ID for each name, but a person can come back with another link.
        world.Servers.GetConferences(booking).ForEach(known => known.UserIds.TryRemove(name, out _));
        var before = world.Servers.GetParticipants(booking).Count;
        var room = await world.Public.GetAsync(reply.Headers.Location!.AbsoluteUri);
        var participants = world.Servers.GetParticipants(booking);
        var hasJoined =
            participants.Count == before + 1 && participants.Contains((name, isGuest ? "VIEWER" : "MODERATOR"));
        Invariant.Holds("meetings: a link leads into its conference, with its name and role", hasJoined, $"{room}");

        var conference = world.Servers.GetConferences(booking).First(candidate => candidate.IsRunning);
        Invariant.Holds(
            "meetings: a conference can be recorded only if the invitation says so",
            conference.Parameters["record"] is "true" == booking.AllowsRecording || world.RestoredAt is not null,
            $"{booking.Topic} allows recording: {booking.AllowsRecording}"
        );
        booking.Attendees = booking.Attendees.SetItem(name, isGuest);
        booking.MayBeHeld |= isGuest;
        booking.RecordArrival(isGuest, world.Now);
        booking.UsedAt = world.Now;
        return Outcome.Done;
    }
}

/// <summary>A person presses the button behind their newest link, in a new browser.</summary>
[Step(StepAttribute.Basics, "POST /bbb/{slug}/meeting/{guid}/join/link/{key}", Weight = 45, IsIdempotent = false)]
internal sealed record Join(Topic Topic, Person Person) : JoinStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) =>
        FindLink(world) is { } link && AdmissionInvariants.GetPromise(world, link) is Admission.Admits;

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var link = FindLink(world)!;
        var outcome = await JoinAsync(world, booking, link.Url, Person.GetName(), Person.IsGuest(), Admission.Admits);
        link.IsSpent = outcome is Outcome.Done && Person is Person.Bob;
        if (outcome is Outcome.Done)
        {
            link.Answer.Give(world, Topic, isDeclined: false);
        }

        return outcome;
    }

    private HeldLink? FindLink(CentreWorld world) => world.GetActiveLinks(Topic, Person).LastOrDefault();
}

/// <summary>A person presses the button behind a link that does not admit them now.</summary>
[Step("guests", Weight = 8)]
internal sealed record Knock(Topic Topic, Person Person) : JoinStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) =>
        !world.IsPartnerFailing && FindLink(world) is not null;

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        await JoinAsync(world, booking, FindLink(world)!.Url, Person.GetName(), Person.IsGuest(), Admission.Refuses);
        return Outcome.NoEffect;
    }

    private HeldLink? FindLink(CentreWorld world) =>
        world.Links.FindLast(link =>
            link.Topic == Topic
            && link.Person == Person
            && AdmissionInvariants.GetPromise(world, link) is not Admission.Admits
        );
}

/// <summary>A person uses a shared link.</summary>
[Step(
    "conference",
    "POST /bbb/{slug}/meeting/{guid}/join/user/{key}",
    "POST /bbb/{slug}/meeting/{guid}/join/agent/{key}",
    Weight = 15,
    IsIdempotent = false
)]
internal sealed record JoinShared(Topic Topic, bool AsHost) : JoinStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) => booking.IsOpen;

    protected override Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var name = AsHost ? "Desk" : "Visitor";
        var url = AsHost ? booking.HostUrl : booking.GuestUrl;
        var promise = AdmissionInvariants.GetSharedPromise(world, booking, !AsHost);
        return JoinAsync(world, booking, $"{url}?fullName={name}", name, !AsHost, promise);
    }
}

/// <summary>A guest who has not joined yet opens the lobby at the time of the meeting, and closes it again.</summary>
[Step("conference", "PUT /api/meetings/{guid}/lobby/{id}", "DELETE /api/meetings/{guid}/lobby/{id}", Weight = 6)]
internal sealed record VisitLobby(Topic Topic, Person Person) : LinkStep(Topic, Person)
{
    protected override bool IsPossible(CentreWorld world, HeldLink link)
    {
        var booking = world.Bookings[Topic];
        var isTime = world.Now > booking.Start.AddHours(-1) && world.Now < booking.End;
        var isFirstVisit = !booking.Attendees.ContainsKey(Person.GetName()) && !link.IsSpent;

        // A guest who has declined opens the page to take that back, and does not wait for a host.
        var isExpected = Person.IsGuest() && !link.Answer.IsDeclined;
        return isExpected && booking.IsOpen && isTime && isFirstVisit && !world.IsPartnerFailing;
    }

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking, HeldLink link)
    {
        var page = world.NewVisitor().With("X-Meeting-Link", HeldLink.GetKey(link.Url));
        var path = $"{booking.GetPath()}/lobby/{Guid.NewGuid()}";
        (await page.PutAsync(path)).Required();
        booking.RecordArrival(isGuest: true, world.Now);
        await CheckAsync(isWaiting: !world.Servers.HasHost(booking));
        (await page.DeleteAsync(path)).Required();
        await CheckAsync(isWaiting: false);
        return Outcome.NoEffect;

        async Task CheckAsync(bool isWaiting)
        {
            var reply = (await world.Staff.GetAsync("/api/meetings/waiting")).Required();
            Invariant.Holds(
                "views: staff see who waits for a host",
                reply.Text.Contains(Person.GetName(), StringComparison.Ordinal) == isWaiting,
                $"{reply}"
            );
        }
    }
}

/// <summary>A person leaves the conference.</summary>
[Step("conference", Weight = 15)]
internal sealed record Leave(Topic Topic, Person Person) : MeetingStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) =>
        world.Servers.GetParticipants(booking).Exists(participant => participant.Name == Person.GetName());

    protected override Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        world.Servers.GetConferences(booking).ForEach(conference => conference.Leave(Person.GetName()));
        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>An organiser ends the conference, which leaves the links as they are.</summary>
[Step(StepAttribute.Basics, "POST /api/meetings/{id}/end", "POST /bbb/{slug}/meeting/{guid}/end", Weight = 20)]
internal sealed record EndConference(Topic Topic, bool ViaPasserelle) : MeetingStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) => world.Servers.IsRunning(booking);

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var reply = await world.Staff.PostAsync($"{booking.GetPath(ViaPasserelle)}/end", new { });
        var outcome = CentreWorld.Require(reply, isAllowed: true);
        Invariant.Holds(
            "meetings: ending disconnects everyone",
            outcome is Outcome.Failed || !world.Servers.IsRunning(booking),
            $"{reply}"
        );
        return outcome;
    }
}

/// <summary>A host ends the conference in BigBlueButton, or it times out. BigBlueButton then calls back.</summary>
[Step("conference", Weight = 15)]
internal sealed record HangUp(Topic Topic) : Step<CentreWorld>
{
    protected override bool IsPossibleIn(CentreWorld world) =>
        world.Bookings.TryGetValue(Topic, out var booking) && world.Servers.GetConferences(booking).Count > 0;

    protected override async Task<Outcome> RunInAsync(CentreWorld world)
    {
        foreach (var server in world.Servers.All)
        {
            await server.EndAsync(world.Bookings[Topic].Id);
        }

        return Outcome.Done;
    }
}

/// <summary>BigBlueButton removes the empty conferences without a callback.</summary>
[Step("BigBlueButton", Weight = 10)]
internal sealed record ForgetConferences : Step<CentreWorld>
{
    protected override Task<Outcome> RunInAsync(CentreWorld world)
    {
        foreach (var server in world.Servers.All)
        {
            server.RemoveEmptyConferences();
        }

        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>BigBlueButton fails.</summary>
[Step("BigBlueButton", Weight = 15)]
internal sealed record BreakServers(Outage Outage) : Step<CentreWorld>
{
    protected override bool IsPossibleIn(CentreWorld world) => !world.IsPartnerFailing;

    protected override Task<Outcome> RunInAsync(CentreWorld world)
    {
        if (Outage is Outage.Unreachable)
        {
            world.Servers.SetFault(BbbFault.HtmlErrorPage);
        }
        else
        {
            var first = world.Servers.All[0];
            first.LoseConferences();
            first.Fault = Outage is Outage.Crashed ? BbbFault.Status500 : BbbFault.None;
        }

        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>BigBlueButton answers again.</summary>
[Step("BigBlueButton", Weight = 50)]
internal sealed record RepairServers : Step<CentreWorld>
{
    protected override bool IsPossibleIn(CentreWorld world) => world.IsPartnerFailing;

    protected override Task<Outcome> RunInAsync(CentreWorld world)
    {
        world.Servers.SetFault(BbbFault.None);
        return Task.FromResult(Outcome.Done);
    }
}
