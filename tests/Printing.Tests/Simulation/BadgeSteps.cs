using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Staff choose where the scanner prints badges.</summary>
[Step("badges", "PUT /api/campaigns/{slug}/readers/{readerId}/badge-printer", Weight = 40)]
internal sealed record PairScanner(Terminal Terminal) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.Door.PairedWith != Terminal && !world.GetDevice(Terminal).IsRemoved;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        world.Door.PairedWith = Terminal;
        var path = $"{BadgeDoor.Campaign}/readers/{world.Door.Reader}/badge-printer";
        return (await world.Staff.PutAsync(path, new { terminalId = world.GetDevice(Terminal).Id })).Required().Outcome;
    }
}

/// <summary>Staff stop the printing of badges.</summary>
[Step("badges", "DELETE /api/campaigns/{slug}/readers/{readerId}/badge-printer", Weight = 6)]
internal sealed record UnpairScanner : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.Door.PairedWith is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        world.Door.PairedWith = null;
        return (await world.Staff.DeleteAsync($"{BadgeDoor.Campaign}/readers/{world.Door.Reader}/badge-printer"))
            .Required()
            .Outcome;
    }
}

/// <summary>A person's ticket is scanned. The first check-in prints a badge, unless staff have printed one.</summary>
/// <param name="ArrivesLate">Whether the scanner was offline for five minutes, so that the person has moved on.</param>
[Step("badges", Weight = 30)]
internal sealed record CheckIn(Person Person, bool ArrivesLate) : Step<ShopWorld>
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var id = $"{Guid.NewGuid()}";
        var at = ArrivesLate ? world.Now.AddMinutes(-5) : world.Now;
        var scan = new
        {
            @event = id,
            certificate = world.Door.Tickets[Person],
            timestamp = at.ToUnixTimeMilliseconds() / 1000d,
            type = "seen",
            offline = ArrivesLate,
        };
        (
            await world.Public.PostAsync($"/pointage/?uuid={world.Door.Reader}", new { events = new[] { scan } })
        ).Required();
        world.Door.LastOnlineAt = world.Now;
        world.Past.MayCorrect(at);
        var ledger = world.Ledger;
        var isFirst = !ledger.CheckedIn.Contains(Person) && !ledger.Badges.Exists(badge => badge.Person == Person);
        if (isFirst && !ArrivesLate && world.Door.PairedWith is { } terminal)
        {
            ledger.Badges = ledger.Badges.Add(new(Person, terminal, world.Now));
        }

        ledger.CheckedIn = ledger.CheckedIn.Add(Person);
        return Outcome.Done;
    }

    // The reader protocol says that a scan cannot be older than its scanner, or than that scanner's last upload.
    protected override bool IsPossibleIn(ShopWorld world) =>
        !ArrivesLate || world.Now > world.Door.LastOnlineAt.AddMinutes(10);
}

/// <summary>Staff print a badge, in the console or on the scanner.</summary>
[Step("badges", "POST /api/campaigns/{slug}/certificates/{certificateId}/badge", "POST /pointage/badge", Weight = 35)]
internal sealed record PrintBadge(Person Person, bool OnScanner) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.Door.PairedWith is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var terminal = world.Door.PairedWith!.Value;
        var certificate = world.Door.Tickets[Person];
        var requestId = Guid.NewGuid();
        var reply = OnScanner
            ? await world.Public.PostAsync($"/pointage/badge?uuid={world.Door.Reader}", new { certificate, requestId })
            : await world.Staff.PostAsync($"{BadgeDoor.Campaign}/certificates/{certificate}/badge", new { requestId });
        var isJammed = world.GetDevice(terminal) is KioskDevice { IsStopped: true };
        var canPrint =
            world.GetDevice(terminal).IsConnected
            && !isJammed
            && (!OnScanner || world.Ledger.CheckedIn.Contains(Person));
        Invariant.Holds(
            "printing: a badge is accepted exactly if it can come out now",
            reply.IsSuccess == canPrint,
            $"{reply}"
        );
        if (reply.IsSuccess)
        {
            world.Ledger.Badges = world.Ledger.Badges.Add(new(Person, terminal, world.Now));
        }

        return reply.Outcome;
    }
}
