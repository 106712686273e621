using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>How staff change the times of a session.</summary>
internal enum Shift
{
    AnHourLater,
    ADayLater,
    HalfAnHourEarlier,
}

/// <summary>A step of staff about a session, or about an event without sessions.</summary>
internal abstract record SessionStep(Slot Slot) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.FindUpcoming(Slot) is not null;

    protected sealed override Task<Outcome> RunInAsync(FairWorld world)
    {
        var session = world.FindSession(Slot)!;
        return ActAsync(world, session, $"{FairWorld.Event}/sessions/{session.Id}");
    }

    protected abstract Task<Outcome> ActAsync(FairWorld world, SessionView session, string url);

    protected Outcome Expect(FairWorld world, Reply reply, Predicate<SessionView?> showsChange)
    {
        if (reply.IsSuccess)
        {
            world.Expect(() =>
                Invariant.Holds(
                    "views: an acknowledged change of a session shows",
                    showsChange(world.FindSession(Slot)),
                    $"{world.FindSession(Slot)}"
                )
            );
        }

        return reply.Outcome;
    }

    protected async Task<Outcome> SetTimesAsync(FairWorld world, SessionView session, TimeWindow times)
    {
        var day = FairWorld.FormatLocal(times.From, "yyyy-MM-dd");
        var reply = world.Setup.HasSessions
            ? await world.Staff.PatchAsync(
                $"{FairWorld.Event}/sessions/{session.Id}",
                new { start = times.From, end = times.Until }
            )
            : await world.Staff.PostAsync(
                $"{FairWorld.Event}/move",
                new
                {
                    startDate = day,
                    endDate = day,
                    startTime = FairWorld.FormatLocal(times.From, "HH:mm"),
                    endTime = FairWorld.FormatLocal(times.Until, "HH:mm"),
                }
            );
        world.Doors.FormerEnds.Add(session.Times.Until.AddMinutes(15));
        return Expect(world, reply, changed => changed!.Times == times);
    }
}

/// <summary>Staff move a session.</summary>
[Step("sessions", "PATCH /api/campaigns/{slug}/sessions/{id}", "POST /api/campaigns/{slug}/move", Weight = 20)]
internal sealed record Move(Slot Slot, Shift Shift) : SessionStep(Slot)
{
    protected override Task<Outcome> ActAsync(FairWorld world, SessionView session, string url)
    {
        var minutes = Shift switch
        {
            Shift.AnHourLater => 60,
            Shift.ADayLater => (24 * 60) + 5,
            _ => -30,
        };
        return SetTimesAsync(
            world,
            session,
            new(session.Times.From.AddMinutes(minutes), session.Times.Until.AddMinutes(minutes))
        );
    }
}

/// <summary>Staff let a session end 90 minutes later.</summary>
[Step("sessions", "PATCH /api/campaigns/{slug}/sessions/{id}", "POST /api/campaigns/{slug}/move", Weight = 15)]
internal sealed record Lengthen(Slot Slot) : SessionStep(Slot)
{
    protected override Task<Outcome> ActAsync(FairWorld world, SessionView session, string url) =>
        SetTimesAsync(world, session, new(session.Times.From, session.Times.Until.AddMinutes(90)));
}

/// <summary>Staff add or remove a place.</summary>
[Step("sessions", "PATCH /api/campaigns/{slug}/sessions/{id}", "PUT /api/campaigns/{slug}/sign-up")]
internal sealed record Resize(Slot Slot, bool Smaller) : SessionStep(Slot)
{
    protected override async Task<Outcome> ActAsync(FairWorld world, SessionView session, string url)
    {
        var places = Math.Max(session.Places + (Smaller ? -1 : 1), 1);
        var reply = world.Setup.HasSessions
            ? await world.Staff.PatchAsync(url, new { places })
            : await world.SaveSignUpPageAsync(world.Views.IsPublished, places);
        return Expect(world, reply.Required(), changed => changed!.Places == places);
    }
}

/// <summary>Staff call off a session, or the whole event.</summary>
[Step(
    "sessions",
    "POST /api/campaigns/{slug}/sessions/{id}/call-off",
    "POST /api/campaigns/{slug}/call-off",
    Weight = 8
)]
internal sealed record CallOff(Slot Slot, bool WholeEvent) : SessionStep(Slot)
{
    /// <remarks>Little can happen afterwards, so the whole event is called off less often.</remarks>
    protected override bool IsPossibleIn(FairWorld world) =>
        base.IsPossibleIn(world) && (!WholeEvent || Slot is Slot.Third);

    protected override async Task<Outcome> ActAsync(FairWorld world, SessionView session, string url)
    {
        var isWhole = WholeEvent || !world.Setup.HasSessions;
        world.Decisions.About(
            world
                .Views.LiveTickets.Where(ticket => isWhole || ticket.SessionId == session.Id)
                .Select(ticket => $"{ticket.Owner}")
        );
        var reply = await world.Staff.PostAsync($"{(isWhole ? FairWorld.Event : url)}/call-off", new { });
        return Expect(world, reply.Required(), changed => changed!.IsCalledOff);
    }
}

/// <summary>Staff delete a session, which only one without tickets and sign-ups allows.</summary>
[Step("sessions", "DELETE /api/campaigns/{slug}/sessions/{id}", Weight = 2)]
internal sealed record DeleteSession(Slot Slot) : SessionStep(Slot)
{
    protected override bool IsPossibleIn(FairWorld world) => world.Views.Sessions.Count > 1 && base.IsPossibleIn(world);

    protected override async Task<Outcome> ActAsync(FairWorld world, SessionView session, string url)
    {
        var reply = await world.Staff.DeleteAsync(url);
        Invariant.Holds(
            "bystanders: a session that people rely on is not deleted",
            !reply.IsSuccess || session.Taken + session.Waiting == 0,
            $"{session}"
        );
        return Expect(world, reply, changed => changed is null);
    }
}

/// <summary>Staff add a session or a series to an event that has none, and delete it again.</summary>
[Step("sessions", "POST /api/campaigns/{slug}/sessions/delete", Weight = 6)]
internal sealed record TrySessions(bool AsSeries) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) =>
        !world.Setup.HasSessions && world.FindUpcoming(Slot.First) is not null;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var before = await ReadEventAsync(world);
        var day = world.Today.AddDays(7);
        var sessions = new
        {
            start = $"{day:O}T15:00:00",
            end = $"{day:O}T16:00:00",
            repeat = AsSeries ? "FREQ=WEEKLY;COUNT=2" : null,
        };
        (await world.Staff.PostAsync($"{FairWorld.Event}/sessions", sessions)).Required();
        (await world.Staff.PostAsync($"{FairWorld.Event}/sessions/delete", new { from = day })).Required();
        Invariant.Agree(
            "undo: deleting the sessions that were added leaves the event as it was",
            "the event",
            ("before", before),
            ("after", await ReadEventAsync(world))
        );
        return Outcome.Done;
    }

    private static async Task<EventDetails> ReadEventAsync(FairWorld world) =>
        (await world.Get<EntryRulesLookup>().GetCurrentAsync(FairWorld.Slug)).Event;
}

/// <summary>Staff take the sign-up page offline.</summary>
[Step("sign-up", "PUT /api/campaigns/{slug}/sign-up", Weight = 4)]
internal sealed record Unpublish : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Views.IsPublished;

    protected override async Task<Outcome> RunInAsync(FairWorld world) =>
        (await world.SaveSignUpPageAsync(isPublished: false, world.Views.Sessions[0].Places)).Outcome;
}

/// <summary>Staff publish the sign-up page again.</summary>
[Step("sign-up", "PUT /api/campaigns/{slug}/sign-up", Weight = 40)]
internal sealed record Publish : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => !world.Views.IsPublished;

    protected override async Task<Outcome> RunInAsync(FairWorld world) =>
        (await world.SaveSignUpPageAsync(isPublished: true, world.Views.Sessions[0].Places)).Outcome;
}
