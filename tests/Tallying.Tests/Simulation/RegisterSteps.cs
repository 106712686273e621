using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>A change of the register by staff, which no door may notice.</summary>
internal abstract record RegisterStep(Person Person) : TicketStep(Person)
{
    protected static async Task<Outcome> ChangeAsync(FairWorld world, string url, Func<RegisterService, Task> change)
    {
        var before = await ReadPresenceAsync();
        var outcome = await world.UseConsoleAsync(change);
        Invariant.Agree(
            "attendance: a tick changes no presence",
            url,
            ("before", before),
            ("after", await ReadPresenceAsync())
        );
        return outcome;

        async Task<string> ReadPresenceAsync()
        {
            var counters = await world.Staff.GetJsonAsync($"{FairWorld.Event}/statistics");
            var lines = await world.Staff.ListAsync($"{FairWorld.Event}/certificates?status=all");
            var conflicts = await world.Staff.ListAsync($"{FairWorld.Event}/conflicts");
            var answer = (await world.Staff.GetJsonAsync($"{url}/admission")).Text("answer");
            var statuses = string.Join(' ', lines.Select(line => line.Text("status")));
            return $"{counters["inside"]} {counters["entries"]} {conflicts.Count} {answer} {statuses}";
        }
    }
}

/// <summary>Staff enter from a paper list that a person attended a session that has begun.</summary>
[Step("doors", "RegisterService.TickAsync", Weight = 25)]
internal sealed record TickDate(Person Person, Slot Slot) : RegisterStep(Person)
{
    protected override bool IsPossibleIn(FairWorld world) =>
        world.FindSession(Slot)?.Times.From <= world.Now && base.IsPossibleIn(world);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var session = world.FindSession(Slot)!;
        var day = DateOnly.FromDateTime(World.Zone.ToLocalTime(session.Times.From));
        Guid? sessionId = session.Id.Length == 0 ? null : Guid.Parse(session.Id);
        world.Past.MayCorrect(day);
        var before = await world.Attendance.ListTicksAsync();
        var outcome = await ChangeAsync(world, url, registers =>
            registers.TickAsync(world.Clerk, FairWorld.Slug, Guid.Parse(ticket.Id), day, sessionId)
        );
        if (outcome is Outcome.Done)
        {
            var person = await world.Attendance.FindPersonAsync(ticket);
            Invariant.Holds(
                "attendance: an acknowledged tick shows",
                person.Dates.Any(date => date.Day == day && date.Session?.Id == sessionId),
                $"{ticket}"
            );
            var own = (await world.Attendance.ListTicksAsync())
                .Except(before)
                .Where(tick => person.Tickets.Any(held => held.HolderId == tick.HolderId));
            world.Attendance.Ticks.UnionWith(own);
        }

        return outcome;
    }
}

/// <summary>Staff take back a person's latest tick.</summary>
[Step("doors", "RegisterService.UntickAsync", Weight = 20)]
internal sealed record UntickDate(Person Person) : RegisterStep(Person)
{
    protected override TicketView? Find(FairWorld world) =>
        world.Views.Tickets.FindLast(ticket => ticket.Owner == Person && world.Attendance.FindTick(ticket) is not null);

    protected override async Task<Outcome> ActAsync(FairWorld world, TicketView ticket, string url)
    {
        var tick = world.Attendance.FindTick(ticket)!;
        world.Past.MayWithdraw(tick.Day);
        var person = await world.Attendance.FindPersonAsync(ticket);
        var outcome = await ChangeAsync(world, url, registers =>
            registers.UntickAsync(world.Clerk, FairWorld.Slug, Guid.Parse(ticket.Id), tick.Day, tick.SessionId)
        );
        if (outcome is Outcome.Done)
        {
            // The cell can stand for several ticks of that day, for example of sessions that were postponed since.
            var remaining = await world.Attendance.ListTicksAsync();
            world.Attendance.Ticks.Remove(tick);
            world.Attendance.Ticks.RemoveWhere(other =>
                other.Day == tick.Day
                && !remaining.Contains(other)
                && person.Tickets.Any(held => held.HolderId == other.HolderId)
            );
        }

        return outcome;
    }
}
