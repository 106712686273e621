using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>What an organiser changes.</summary>
internal enum Edit
{
    AnHourLater,
    InTenMinutes,
    Tomorrow,
    Longer,
    OtherPlace,
    OtherSubject,
    OtherRecording,
    Yesterday,
    InThreeDays,
}

/// <summary>A step about a meeting that exists.</summary>
internal abstract record MeetingStep(Topic Topic) : Step<CentreWorld>
{
    protected sealed override bool IsPossibleIn(CentreWorld world) =>
        world.Bookings.GetValueOrDefault(Topic) is { Exists: true } booking && IsPossible(world, booking);

    protected sealed override Task<Outcome> RunInAsync(CentreWorld world) => RunAsync(world, world.Bookings[Topic]);

    protected virtual bool IsPossible(CentreWorld world, Booking booking) => true;

    protected abstract Task<Outcome> RunAsync(CentreWorld world, Booking booking);
}

/// <summary>A portal creates a meeting, or sends its first request again, however much has happened since.</summary>
[Step(StepAttribute.Basics, "POST /api/meetings", "POST /bbb/{slug}/meeting", Weight = 20)]
internal sealed record Create(Topic Topic, bool ViaPasserelle) : Step<CentreWorld>
{
    public static Task<Reply> SendAsync(
        CentreWorld world,
        Topic topic,
        string name,
        DateTimeOffset start,
        bool viaPasserelle
    )
    {
        TimeWindow? period = world.Setup.LimitsJoining
            ? AdmissionInvariants.GetMeetingPeriod(start, Booking.FirstMinutes)
            : null;
        var id = $"form-{(int)topic}";
        var parameters = new { record = "true" };
        if (viaPasserelle)
        {
            var metadata = new { start = Times.Format(start), duration = Booking.FirstMinutes };
            return world.Staff.PostAsync(
                "/bbb/visio/meeting/",
                new
                {
                    name,
                    idempotent_id = id,
                    metadata,
                    create_parameters = parameters,
                    not_before = period?.From,
                    not_after = period?.Until,
                    wait_for_agent = world.Setup.WaitsForHost,
                }
            );
        }

        return world.Staff.PostAsync(
            "/api/meetings",
            new
            {
                slug = "visio",
                name,
                idempotentId = id,
                start,
                duration = Booking.FirstMinutes,
                createParameters = parameters,
                notBefore = period?.From,
                notAfter = period?.Until,
                waitForAgent = world.Setup.WaitsForHost,
                emailReminder = world.Setup.FollowsUp,
                allowDecline = world.Setup.FollowsUp,
            }
        );
    }

    /// <remarks>After its retention, the ID is free again and gives the old shared links.</remarks>
    protected override bool IsPossibleIn(CentreWorld world) =>
        world.Setup.Retention is not Retention.ShortMeetings
        || world.Bookings.GetValueOrDefault(Topic) is not { Exists: false } gone
        || (gone.State is BookingState.Erased && world.Now < gone.EndedAt?.AddHours(23));

    protected override async Task<Outcome> RunInAsync(CentreWorld world)
    {
        var known = world.Bookings.GetValueOrDefault(Topic);
        var start = known?.FirstStart ?? world.Setup.FirstStart.AddMinutes(15 * (int)Topic);
        while (known is null && start < world.Now + World.Margin)
        {
            start = start.AddHours(1);
        }

        // Passerelle's protocol cannot ask for reminders.
        var viaPasserelle = ViaPasserelle && !world.Setup.FollowsUp;
        var reply = await SendAsync(world, Topic, $"{Topic}", start, viaPasserelle);
        var outcome = CentreWorld.Require(reply, isAllowed: known is not { Exists: false });
        Invariant.Holds(
            "meetings: a future meeting can be booked during an outage",
            outcome is not Outcome.Failed || (viaPasserelle && known is null),
            $"{reply}"
        );
        if (outcome is not Outcome.Done)
        {
            return outcome;
        }

        var meeting = reply.Json["data"] ?? reply.Json;
        var id = meeting.Text(viaPasserelle ? "guid" : "id");
        if (known is not null)
        {
            Invariant.Agree(
                "meetings: one ID is one meeting",
                $"{Topic}",
                ("the first answer", known.Id),
                ("this answer", id)
            );
            return Outcome.NoEffect;
        }

        var guestUrl = meeting.Text(viaPasserelle ? "join_user_url" : "joinUserUrl");
        var hostUrl = meeting.Text(viaPasserelle ? "join_agent_url" : "joinAgentUrl");
        world.AddBooking(new(Topic, id, start, guestUrl, hostUrl) { UsedAt = world.Now });
        return outcome;
    }
}

/// <summary>A portal uses a meeting's ID for another meeting.</summary>
[Step("moving", Weight = 4)]
internal sealed record ReuseId(Topic Topic, bool ViaPasserelle) : MeetingStep(Topic)
{
    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var reply = await Create.SendAsync(world, Topic, "Pensions", booking.FirstStart, ViaPasserelle);
        return CentreWorld.Require(reply, isAllowed: false);
    }
}

/// <summary>An organiser moves or edits a meeting.</summary>
[Step(
    StepAttribute.Basics,
    "POST /api/meetings/{id}/reschedule",
    "POST /bbb/{slug}/meeting/{guid}/reschedule",
    Weight = 30
)]
internal sealed record Move(Topic Topic, Edit Edit, bool ViaPasserelle) : MeetingStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) =>
        (booking.IsOpen || Edit is Edit.Tomorrow)
        && !(ViaPasserelle && Edit is Edit.OtherSubject or Edit.OtherRecording);

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var next = Apply(booking, world.Now);
        var body = new
        {
            start = next.Start,
            duration = next.Minutes,
            place = next.Place,
            name = next.Subject,
            allowRecording = next.AllowsRecording,
        };
        var reply = await world.Staff.PostAsync($"{booking.GetPath(ViaPasserelle)}/reschedule", body);
        if (booking.IsOpen && next == booking)
        {
            CentreWorld.Require(reply, isAllowed: true);
            return Outcome.NoEffect;
        }

        // Recording can change only if the conference is known to be empty.
        var isAllowed =
            booking.IsOpen
            && (next.End > world.Now || Edit is Edit.OtherSubject or Edit.OtherPlace)
            && !(Edit is Edit.OtherRecording && world.Servers.IsRunning(booking));
        var isInDoubt = Edit is Edit.OtherRecording && world.IsPartnerFailing;
        var outcome = isInDoubt ? reply.Outcome : CentreWorld.Require(reply, isAllowed);
        if (outcome is not Outcome.Done)
        {
            return outcome;
        }

        var isMoved = next.Start != booking.Start;
        world.Bookings[Topic] = next with
        {
            UsedAt = world.Now,
            EditedAt = world.Now,
            Moves = booking.Moves + (isMoved ? 1 : 0),
            MayBeHeld = booking.MayBeHeld && !isMoved,
        };
        if (next.End <= world.Now)
        {
            // The correction of a past meeting sends no email.
            world.Bookings[Topic].IsCorrected = true;
            return outcome;
        }

        world.Bookings[Topic].IsCorrected = false;
        world.Announced.Add(Topic);
        foreach (var link in world.GetActiveLinks(Topic))
        {
            link.Announce();
            if (isMoved)
            {
                link.RenewIfSpent();
                link.Answer.Reset();
            }
        }

        return outcome;
    }

    private Booking Apply(Booking booking, DateTimeOffset now)
    {
        var minute = now.AddTicks(-(now.Ticks % TimeSpan.TicksPerMinute));
        return Edit switch
        {
            Edit.AnHourLater => booking with { Start = booking.Start.AddHours(1) },
            Edit.InTenMinutes => booking with { Start = minute.AddMinutes(10) },
            Edit.Tomorrow => booking with { Start = minute.AddDays(1) },
            Edit.InThreeDays => booking with { Start = minute.AddDays(3) },
            Edit.Longer => booking with { Minutes = 90 },
            Edit.OtherPlace => booking with { Place = booking.Place.Length == 0 ? "Room 4" : "" },
            Edit.OtherSubject => booking with { Subject = $"{Topic} again" },
            Edit.OtherRecording => booking with { AllowsRecording = !booking.AllowsRecording },
            _ => booking with { Start = minute.AddDays(-1) },
        };
    }
}

/// <summary>An organiser cancels a meeting.</summary>
[Step("closing", "POST /api/meetings/{id}/cancel", "POST /bbb/{slug}/meeting/{guid}/cancel", Weight = 8)]
internal sealed record Cancel(Topic Topic, bool ViaPasserelle) : MeetingStep(Topic)
{
    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var reply = await world.Staff.PostAsync($"{booking.GetPath(ViaPasserelle)}/cancel", new { });
        var outcome = CentreWorld.Require(reply, isAllowed: booking.State is not BookingState.Closed);
        if (booking.IsOpen)
        {
            world.Close(booking, BookingState.Cancelled, cancelsInvitations: true);
        }

        // A conference is known to be running only while its server answers.
        Invariant.Holds(
            "meetings: ending disconnects everyone",
            outcome is not Outcome.Done || world.IsPartnerFailing || !world.Servers.IsRunning(booking),
            $"{reply}"
        );
        return outcome;
    }
}

/// <summary>An organiser closes a meeting, which cancels it only if it has not taken place.</summary>
[Step("closing", "POST /api/meetings/{id}/close", "POST /bbb/{slug}/meeting/{guid}/end", Weight = 8)]
internal sealed record Close(Topic Topic, bool ViaPasserelle) : MeetingStep(Topic)
{
    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var path = ViaPasserelle
            ? $"{booking.GetPath(viaPasserelle: true)}/end?close=true"
            : $"{booking.GetPath()}/close";
        var reply = await world.Staff.PostAsync(path, new { });
        var outcome = CentreWorld.Require(reply, isAllowed: true);
        Invariant.Holds(
            "meetings: ending disconnects everyone",
            outcome is Outcome.Failed || !world.Servers.IsRunning(booking),
            $"{reply}"
        );
        if (!booking.IsOpen)
        {
            return outcome;
        }

        var isAhead = world.Now < booking.Start;
        world.Close(booking, BookingState.Closed, cancelsInvitations: isAhead && !booking.MayBeHeld);
        if (isAhead)
        {
            // If a guest came early, the product decides whether that was the meeting or a trial.
            var links = await world.Staff.ListAsync($"{booking.GetPath()}/links");
            var kept = links.Where(link => link["revoked"] is null).Select(link => link.Text("id")).ToList();
            foreach (var link in world.GetActiveLinks(Topic).Where(link => !kept.Contains(link.Id)))
            {
                link.End(Ending.Revoked, world.Now, isAnnounced: true);
            }
        }

        return outcome;
    }
}

/// <summary>An organiser disables the shared link for guests, or enables it again.</summary>
[Step("guests", "PUT /api/meetings/{id}/invitation-only", "DELETE /api/meetings/{id}/invitation-only", Weight = 6)]
internal sealed record SwitchSharedLink(Topic Topic) : MeetingStep(Topic)
{
    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        booking.IsInvitationOnly = !booking.IsInvitationOnly;
        var method = booking.IsInvitationOnly ? HttpMethod.Put : HttpMethod.Delete;
        return (await world.Staff.SendAsync(method, $"{booking.GetPath()}/invitation-only")).Required().Outcome;
    }
}
