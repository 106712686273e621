using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>How an appointment between Ada and Hugo goes.</summary>
internal enum Story
{
    BothCome,
    BothComeDespiteARestart,
    GuestWaitsDuringAnOutage,
    GuestGivesUpDuringAnOutage,
    GuestLeavesBeforeTheHostComes,
    GuestWaitsAlone,
    GuestWaitsAloneDuringARestart,
    HostWaitsAlone,
    NoOneComes,
    NoOneComesDuringAnOutage,
}

/// <summary>An appointment runs its course. Unlike in a wait, the clock does not jump, so Actors can watch.</summary>
[Step("conference", Weight = 8, IsIdempotent = false)]
internal sealed record KeepAppointment(Topic Topic, Story Story) : MeetingStep(Topic)
{
    /// <summary>A lobby page in a background tab reports this often.</summary>
    private static readonly TimeSpan s_tick = TimeSpan.FromMinutes(1);

    private MeetingOutcome Expected =>
        Story switch
        {
            Story.BothCome or Story.BothComeDespiteARestart => MeetingOutcome.Held,
            Story.GuestGivesUpDuringAnOutage => MeetingOutcome.CouldNotConnect,
            Story.GuestLeavesBeforeTheHostComes => MeetingOutcome.MissedEachOther,
            Story.GuestWaitsAlone or Story.GuestWaitsDuringAnOutage => MeetingOutcome.HostDidNotCome,
            Story.HostWaitsAlone => MeetingOutcome.GuestDidNotCome,
            Story.NoOneComes or Story.NoOneComesDuringAnOutage => MeetingOutcome.NoOneCame,
            _ => MeetingOutcome.Unknown,
        };

    private bool GuestWaits => $"{Story}".StartsWith("Guest", StringComparison.Ordinal);

    protected override bool IsPossible(CentreWorld world, Booking booking)
    {
        var isAhead = world.Now < booking.Start.AddMinutes(-12) && booking.Start < world.Now.AddHours(2);
        var isUntouched = booking.Attendees.IsEmpty && !booking.MayBeHeld && booking.Minutes == Booking.FirstMinutes;
        var isGuestExpected = world.GetActiveLinks(Topic, Person.Ada).Any(link => !link.Answer.IsDeclined);
        var hasPeople = isGuestExpected && world.GetActiveLinks(Topic, Person.Hugo).Any();
        var staysHost = world.Team.GetValueOrDefault(Person.Hugo)?.RoleEndsAt > booking.End;
        return booking.IsOpen
            && isAhead
            && isUntouched
            && hasPeople
            && staysHost
            && !world.IsPartnerFailing
            && !world.Servers.IsRunning(booking);
    }

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var page = world
            .NewVisitor()
            .With("X-Meeting-Link", HeldLink.GetKey(world.GetActiveLinks(Topic, Person.Ada).Last().Url));
        var lastWait = Story switch
        {
            Story.GuestLeavesBeforeTheHostComes => 5,
            Story.GuestGivesUpDuringAnOutage => 12,
            _ => 35,
        };
        await world.PassTimeAsync(booking.Start.AddMinutes(-3));
        for (var minute = -2; minute <= (GuestWaits ? 39 : 32); minute++)
        {
            await world.PassTimeAsync(booking.Start + (minute * s_tick));
            foreach (var step in ListSteps(minute))
            {
                await step.RunAsync(world);
                await world.SettleAsync();
            }

            if (GuestWaits && minute >= 0 && minute <= lastWait)
            {
                (await page.PutAsync($"{booking.GetPath()}/lobby/{Guid.NewGuid()}")).Required();
                await world.Clock.RunDueWorkAsync();
            }
        }

        var meeting = await world.Staff.GetJsonAsync(booking.GetPath());
        var mayBeUninformed =
            world.Mail.IsDown && (Expected is MeetingOutcome.GuestDidNotCome or MeetingOutcome.NoOneCame);
        Invariant.Agree(
            "outcomes: staff read what became of the appointment",
            $"{Story}",
            ("the history", mayBeUninformed && meeting.Text("outcome") is "unknown" ? "unknown" : Expected.GetCode()),
            ("the API", meeting.Text("outcome"))
        );
        await CheckWaitAsync(world, booking, lastWait);
        return Outcome.Done;
    }

    private Step[] ListSteps(int minute) =>
        (Story, minute) switch
        {
            (Story.BothCome or Story.BothComeDespiteARestart or Story.HostWaitsAlone, 0) =>
            [
                new Join(Topic, Person.Hugo),
            ],
            (Story.BothCome or Story.BothComeDespiteARestart, 6) => [new Join(Topic, Person.Ada)],
            (Story.BothComeDespiteARestart or Story.GuestWaitsAloneDuringARestart, 4) => [new Restart()],
            (
                Story.GuestWaitsDuringAnOutage
                    or Story.GuestGivesUpDuringAnOutage
                    or Story.NoOneComesDuringAnOutage,
                10
            ) => [new BreakServers(Outage.Unreachable)],
            (
                Story.GuestWaitsDuringAnOutage
                    or Story.GuestGivesUpDuringAnOutage
                    or Story.NoOneComesDuringAnOutage,
                14
            ) => [new RepairServers()],
            (Story.GuestLeavesBeforeTheHostComes, 12) => [new Join(Topic, Person.Hugo)],
            (_, 20) => [new HangUp(Topic)],
            _ => [],
        };

    private async Task CheckWaitAsync(CentreWorld world, Booking booking, int lastMinute)
    {
        var attendance = await world.Staff.GetJsonAsync($"{booking.GetPath()}/attendance");
        var waits =
            from wait in attendance.Items("waits")
            where !wait.Flag("couldNotConnect") && wait.Time("until") >= booking.Start
            select $"{wait.Text("name")} {GetMinute(wait.Time("from"))} {GetMinute(wait.Time("until"))}";
        Invariant.Agree(
            "outcomes: a guest who waited leaves a trace",
            $"{Story}",
            ("the history", GuestWaits ? $"{Person.Ada.GetName()} 0 {lastMinute}" : ""),
            ("the API", string.Join(", ", waits))
        );

        int GetMinute(DateTimeOffset? time) => (int)(time!.Value - booking.Start).TotalMinutes;
    }
}
